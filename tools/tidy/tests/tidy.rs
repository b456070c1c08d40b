//! Checks the workspace's structure and documentation.

mod tidy {
    mod cycles;
    mod documents;
    mod items;
    mod manifests;
    mod seeds;
}
