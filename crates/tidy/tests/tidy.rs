//! Checks the workspace's structure, public types and documentation.

mod tidy {
    mod cycles;
    mod documents;
    mod items;
    mod manifests;
    mod public_types;
    mod seeds;
}
