//! Checks that an English text has a singular form for every count that can be 1.

use text::Locale;

/// The nouns that the texts count.
const NOUNS: &str = "acknowledgments actions answers branches bytes candidates characters \
    choices commands copies deliveries differences elections entries events files followers groups \
    heartbeats leaders lessons lines logs members messages minutes pages participants patterns \
    players points pre-votes questions replies requests rounds rules scenes seconds servers states steps \
    terms tests times trials values violations voters votes warnings";

/// The words that may come between a count and its noun.
const ADJECTIVES: [&str; 6] = ["identical", "more", "new", "old", "other", "running"];

/// The variables that name a server, so that a following "votes" or "steps" is a verb.
const NAMES: [&str; 7] = ["candidate", "follower", "from", "leader", "other", "server", "voter"];

/// The variables that hold a fixed limit.
const LIMITS: [&str; 3] = ["limit", "max", "most"];

/// The key prefixes of the texts whose counts are always above 1.
const ALWAYS_PLURAL: &[&str] = &[
    // These count the servers of a cluster that has several.
    "exam-can-",
    "exam-is-answered",
    "exam-why-",
    "narration-committed-everywhere",
    "props-game-",
    "search-servers",
    // These appear only above a threshold.
    "diagram-too-long",
    "error-not-settled",
    "error-vote-not-over",
    "trace-stall-",
    // Even an empty run has a link of many characters.
    "share-length",
];

/// Returns the key and the source of each text in a catalog.
fn sources(catalog: &str) -> Vec<(&str, String)> {
    let mut texts: Vec<(&str, String)> = Vec::new();
    for line in catalog.lines().filter(|line| !line.starts_with('#')) {
        if line.starts_with([' ', '}']) {
            texts.last_mut().expect("a text has begun").1.push_str(line);
        } else if let Some((key, source)) = line.split_once(" =") {
            texts.push((key, source.to_owned()));
        }
    }
    texts
}

fn starts_with_plural(text: &str) -> bool {
    let mut words = text.split([' ', '.', ',', ':', ';', '?', ')', '…']);
    let first = words.find(|word| !ADJECTIVES.contains(word));
    NOUNS.split(' ').any(|noun| Some(noun) == first)
}

/// Returns each count that precedes a plural noun but selects no variant.
fn counts_without_singular(catalog: &str) -> Vec<String> {
    let mut found = Vec::new();
    for (key, source) in sources(catalog) {
        if ALWAYS_PLURAL.iter().any(|prefix| key.starts_with(prefix)) {
            continue;
        }
        for placeable in source.split("{ $").skip(1) {
            let Some((variable, rest)) = placeable.split_once(" } ") else { continue };
            let is_variable = !variable.contains(' ');
            let is_count = is_variable && !NAMES.contains(&variable) && !LIMITS.contains(&variable);
            let has_variants = source.contains(&format!("${variable} ->"));
            if is_count && starts_with_plural(rest) && !has_variants {
                found.push(format!("{key}: ${variable}"));
            }
        }
    }
    found
}

#[test]
fn every_count_has_a_singular_form() {
    assert_eq!(counts_without_singular(Locale::English.catalog()), [""; 0], "add a [one] variant");
}

#[test]
fn only_a_count_without_variants_is_reported() {
    let catalog = "wrong = { $server } votes after { $count } new terms.
right = { $count ->
    [one] one term
   *[other] { $count } terms
}";
    assert_eq!(counts_without_singular(catalog), ["wrong: $count"]);
}
