//! The Fluent source of each language, for programs that run without a browser.

/// Concatenates the files of one language's folder in `static/texts`.
macro_rules! catalog {
    ($language:literal) => {
        catalog!($language: "interface" "scripts" "files" "rooms" "traces")
    };
    ($language:literal: $($area:literal)*) => {
        concat!($(include_str!(concat!("../../../static/texts/", $language, "/", $area, ".ftl")), "\n"),*)
    };
}

/// The English catalog, in Fluent.
pub const ENGLISH: &str = catalog!("en");

/// The Russian catalog, in Fluent.
pub const RUSSIAN: &str = catalog!("ru");

/// The Chinese catalog, in Fluent.
pub const CHINESE: &str = catalog!("zh");
