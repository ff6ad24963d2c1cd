//! The tabs of the inspector.

/// A tab of the inspector.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Tab {
    /// The selected request.
    #[default]
    Request,
    /// The selected node.
    Node,
    /// The selected key.
    Key,
    /// The selected message.
    Message,
}

impl Tab {
    /// All of them, in the order of the list.
    pub(crate) const ALL: [Self; 4] = [Self::Request, Self::Node, Self::Key, Self::Message];

    /// Its name on the page.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Request => "Request",
            Self::Node => "Node",
            Self::Key => "Key",
            Self::Message => "Message",
        }
    }
}

/// A view of the cluster as a whole.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum ClusterTab {
    /// What each node believes of the others.
    Members,
    /// The properties and their verdicts.
    #[default]
    Claims,
}

impl ClusterTab {
    /// All of them, in the order of the list.
    pub(crate) const ALL: [Self; 2] = [Self::Members, Self::Claims];

    /// Its name on the page.
    pub(crate) const fn name(self) -> &'static str {
        match self {
            Self::Members => "Members",
            Self::Claims => "Properties",
        }
    }
}
