//! Checks the workspace's structure and documentation.

mod tidy {
    mod assertions;
    mod cycles;
    mod documents;
    mod items;
    mod manifests;
    mod seeds;
}
