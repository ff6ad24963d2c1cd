//! What routing remembers between two changes of the URL, and which run a new fragment therefore leads to.

use super::Screen;
use super::route::Route;
use std::mem;

/// The routing state that persists between URL changes. `App` owns the only instance.
#[derive(Debug)]
pub(crate) struct Navigation {
    /// The fragment that opened the run on the page.
    opened: String,
    /// While a [`Screen`] is shown, the fragment from which the visitor came. Going back there keeps the run.
    behind: Option<String>,
    /// Whether the next fragment returns to a kept run, although its history entry is new.
    returns: bool,
    /// The fragment of the visitor's own file, such as a pasted cluster, until the workbench has shown a built-in scenario instead.
    own_file: Option<String>,
}

/// The entry of the browser's history that the page has come to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Entry {
    /// An entry that a link or a button has created.
    New,
    /// An existing entry, reached by Back or Forward.
    Revisited,
}

/// The run that a fragment leads to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Arrival {
    /// The run behind a screen, exactly as it was left.
    RunBehind,
    /// The run on the page, in the layout and the view that the fragment names.
    SameRun,
    /// The run that the visitor left at this fragment, if it is still kept, and otherwise a new one.
    KeptRun,
    /// A new run.
    NewRun,
}

impl Navigation {
    /// The state of a page that has loaded with this fragment.
    /// If the fragment names a screen, the run behind that is the default one, which an empty fragment opens.
    pub(crate) fn at(fragment: &str) -> Self {
        let opened = if is_aside(fragment) { "" } else { fragment };
        Self { opened: opened.to_owned(), behind: None, returns: false, own_file: None }
    }

    /// Notes that the visitor has left the fragment `from` for a screen.
    pub(crate) fn step_aside(&mut self, from: &str) {
        if !is_aside(from) {
            self.behind = Some(from.to_owned());
        }
    }

    /// Makes the next arrival return to a kept run, as Back would.
    pub(crate) const fn expect_return(&mut self) {
        self.returns = true;
    }

    /// Notes that the URL now has the fragment of a run, and decides which run that is.
    pub(crate) fn arrive(&mut self, fragment: &str, entry: Entry) -> Arrival {
        let opened = mem::replace(&mut self.opened, fragment.to_owned());
        let behind = self.behind.take();
        let returns = mem::take(&mut self.returns);
        match entry {
            Entry::Revisited if Route::is_same_run(&opened, fragment) => Arrival::SameRun,
            Entry::Revisited => Arrival::KeptRun,
            Entry::New if returns => Arrival::KeptRun,
            Entry::New if behind.as_deref() == Some(fragment) => Arrival::RunBehind,
            Entry::New => Arrival::NewRun,
        }
    }

    /// Notes that the page has written the fragment of another run into the URL, after opening that run by itself.
    pub(crate) fn rename(&mut self, fragment: &str) {
        fragment.clone_into(&mut self.opened);
    }

    /// Sets the fragment of the visitor's own file, or forgets that file.
    pub(crate) fn keep_own_file(&mut self, fragment: Option<String>) {
        self.own_file = fragment;
    }

    /// The fragment to which *Workbench* leads from the playground.
    pub(crate) fn own_file(&self) -> Option<&str> {
        self.own_file.as_deref()
    }

    /// Takes the fragment of the run behind a screen. It is empty if the page has loaded there.
    pub(crate) fn take_behind(&mut self) -> String {
        self.behind.take().unwrap_or_default()
    }
}

/// Whether a fragment shows something in place of the visitor's run, which stays behind it.
pub(crate) fn is_aside(fragment: &str) -> bool {
    Screen::at(fragment).is_some()
}

#[cfg(test)]
mod tests {
    use super::*;

    const GOSSIP: &str = "#s=gossip";
    const SANDBOX: &str = "#s=sandbox";

    #[test]
    fn a_link_opens_a_new_run_even_of_the_same_scenario() {
        let mut navigation = Navigation::at(GOSSIP);
        assert_eq!(navigation.arrive(GOSSIP, Entry::New), Arrival::NewRun);
        assert_eq!(navigation.arrive(SANDBOX, Entry::New), Arrival::NewRun);
    }

    #[test]
    fn back_stays_in_the_run_that_was_opened_last_or_returns_to_a_kept_one() {
        let mut navigation = Navigation::at(GOSSIP);
        assert_eq!(navigation.arrive("#s=gossip&stage=story", Entry::Revisited), Arrival::SameRun);
        assert_eq!(navigation.arrive(SANDBOX, Entry::Revisited), Arrival::KeptRun);
        assert_eq!(navigation.arrive(SANDBOX, Entry::Revisited), Arrival::SameRun);
    }

    #[test]
    fn a_link_to_the_run_behind_screens_keeps_it_once() {
        let mut navigation = Navigation::at(GOSSIP);
        for from in [GOSSIP, "#lessons", "#recap"] {
            navigation.step_aside(from);
        }
        assert_eq!(navigation.arrive(GOSSIP, Entry::New), Arrival::RunBehind);
        assert_eq!(navigation.arrive(GOSSIP, Entry::New), Arrival::NewRun);
    }

    #[test]
    fn another_run_replaces_the_one_behind_a_screen() {
        let mut navigation = Navigation::at(GOSSIP);
        navigation.step_aside(GOSSIP);
        assert_eq!(navigation.arrive(SANDBOX, Entry::New), Arrival::NewRun);
        assert_eq!(navigation.take_behind(), "");
    }

    #[test]
    fn the_fragment_behind_a_screen_is_taken_once() {
        let mut navigation = Navigation::at(GOSSIP);
        navigation.step_aside(GOSSIP);
        assert_eq!(navigation.take_behind(), GOSSIP);
        assert_eq!(navigation.take_behind(), "");
    }

    #[test]
    fn an_expected_return_goes_before_the_run_behind_a_screen_and_holds_once() {
        let mut navigation = Navigation::at(GOSSIP);
        navigation.step_aside(GOSSIP);
        navigation.expect_return();
        assert_eq!(navigation.arrive(GOSSIP, Entry::New), Arrival::KeptRun);
        assert_eq!(navigation.arrive(GOSSIP, Entry::New), Arrival::NewRun);
    }

    #[test]
    fn a_page_that_loads_at_a_screen_has_the_playground_behind_it() {
        assert_eq!(Navigation::at("#lessons").arrive("", Entry::Revisited), Arrival::SameRun);
    }
}
