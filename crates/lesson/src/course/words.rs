//! Reduces text to word stems for the lesson search, because people rarely type the exact form
//! that a lesson uses.

use text::{to_half_width, to_lowercase};

/// Common words that say nothing about a query's topic.
const STOP_WORDS: &str = "a about after an and are as at be been before but by can could did do \
    does during for from happen happens has have how i if in into is it its may my not of on or \
    raft s should so t that the then there this to was we what when where which who why will with \
    would you \
    а будет бы в во для если зачем и из к как какой когда кто ли может на не нужен нужна нужно о \
    от по после почему при с такое у что это";

/// The Chinese stop words. Each precedes the shorter ones that it contains.
const CHINESE_STOP_WORDS: &str = "为什么 什么 怎么办 怎么 怎样 如何 如果 是否 可以 的 了 吗 呢";

/// The endings that [`stem`] removes. Each precedes the shorter ones that it ends with.
const ENGLISH_ENDINGS: &[&str] = &["ion", "ure", "ing", "ied", "ie", "ed", "e", "y"];
const RUSSIAN_ENDINGS: &[&str] = &[
    "иями", "ение", "ения", "ении", "ений", "ами", "ями", "ого", "его", "ому", "ему", "ыми", "ими",
    "ией", "ием", "ить", "ать", "ять", "ает", "ают", "ия", "ии", "ию", "ие", "ий", "ый", "ой",
    "ей", "ая", "яя", "ое", "ее", "ые", "ых", "их", "ым", "им", "ом", "ем", "ам", "ям", "ах", "ях",
    "ов", "ев", "ую", "ет", "ит", "ут", "ют", "ла", "ло", "ли", "а", "я", "о", "е", "ы", "и", "у",
    "ю", "ь", "й", "л",
];

/// The fewest letters that removing an ending may leave.
const MIN_STEM_CHARS: usize = 3;

/// The size of the filter in [`Stems`], in 64-bit words.
const FILTER_WORDS: usize = 8;

/// A word of a text. Each Chinese character counts as one, because Chinese has no word boundaries.
#[derive(Debug)]
pub(super) struct Word {
    text: String,
    pub(super) stem: String,
    pub(super) is_stop_word: bool,
}

impl Word {
    /// Returns whether this word has the given stem, or is a Russian loanword for it.
    pub(super) fn is_form_of(&self, stem: &str) -> bool {
        // The end of a loanword may look like a Russian ending, so try it with and without one.
        self.stem == stem || is_loanword(&self.stem, stem) || is_loanword(&self.text, stem)
    }
}

/// Removes the differences in case, width and spelling that a search ignores.
fn normalize(text: &str) -> String {
    to_lowercase(&to_half_width(text)).replace('ё', "е")
}

/// Splits text into words.
pub(super) fn words(text: &str) -> Vec<Word> {
    let text = normalize(text);
    let mut words = Vec::new();
    let mut stop_word_end = 0;
    for (at, word) in split(&text) {
        if word.starts_with(is_chinese) && at >= stop_word_end {
            let stop_word = CHINESE_STOP_WORDS.split(' ').find(|it| text[at..].starts_with(it));
            stop_word_end = at + stop_word.map_or(0, str::len);
        }
        let is_stop_word = at < stop_word_end || STOP_WORDS.split(' ').any(|it| it == word);
        words.push(Word { text: word.to_owned(), stem: stem(word).to_owned(), is_stop_word });
    }
    words
}

/// The stems of a text's words.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Stems {
    /// The stems with a space on either side of each, so that a substring search finds a word, the
    /// start of a word or a phrase.
    text: String,
    /// A Bloom filter of how the stems begin, which rules out most searches without a scan.
    starts: [u64; FILTER_WORDS],
}

impl Stems {
    pub(super) fn of(text: &str) -> Self {
        let text = normalize(text);
        let mut stems = Self::default();
        split(&text).into_iter().for_each(|(_, word)| stems.push(stem(word)));
        stems
    }

    /// Returns a pattern that matches every stem that begins with `start`.
    pub(super) fn starting_with(start: &str) -> Self {
        let mut stems = Self::default();
        stems.push(start);
        stems.text.pop();
        if start.chars().count() < MIN_STEM_CHARS {
            stems.starts = Self::default().starts;
        }
        stems
    }

    /// Returns a pattern that matches these words in this order.
    pub(super) fn of_words(words: &[Word]) -> Self {
        let mut stems = Self::default();
        words.iter().for_each(|word| stems.push(&word.stem));
        stems
    }

    fn push(&mut self, stem: &str) {
        self.text.push_str(stem);
        self.text.push(' ');
        let hash = stem.chars().take(MIN_STEM_CHARS).fold(0, |hash, c| hash * 31 + c as usize);
        self.starts[hash / 64 % FILTER_WORDS] |= 1 << (hash % 64);
    }

    pub(super) fn iter(&self) -> impl Iterator<Item = &str> {
        self.text.split_ascii_whitespace()
    }

    /// Returns whether the stems of `pattern` occur here consecutively.
    pub(super) fn contains(&self, pattern: &Self) -> bool {
        self.starts.iter().zip(&pattern.starts).all(|(ours, theirs)| theirs & !ours == 0)
            && self.text.contains(pattern.text.as_str())
    }
}

impl Default for Stems {
    fn default() -> Self {
        Self { text: " ".to_owned(), starts: [0; FILTER_WORDS] }
    }
}

/// Returns the words of a lowercase text, each with its offset. A section number such as 5.4.1 is
/// one word.
fn split(text: &str) -> Vec<(usize, &str)> {
    let is_digit = |c: char| c.is_ascii_digit();
    let mut words = Vec::new();
    let mut start = 0;
    for (at, c) in text.char_indices().chain([(text.len(), ' ')]) {
        let is_letter = c.is_ascii_alphanumeric() || ('\u{c0}'..'\u{2000}').contains(&c);
        let is_in_number =
            c == '.' && text[..at].ends_with(is_digit) && text[at + 1..].starts_with(is_digit);
        if is_letter || is_in_number {
            continue;
        }
        if start < at {
            words.push((start, &text[start..at]));
        }
        start = at + c.len_utf8();
        if is_chinese(c) {
            words.push((at, &text[at..start]));
        }
    }
    words
}

/// Removes a word's ending.
fn stem(word: &str) -> &str {
    if !word.is_ascii() {
        // The vowel before a final к comes and goes, as in «снимок» and «снимки».
        return strip(strip(word, RUSSIAN_ENDINGS), &["ок", "к"]);
    }
    let stem = strip(strip(word, &["s"]), ENGLISH_ENDINGS);
    match stem.as_bytes() {
        // A consonant is doubled before an ending, as in "committed".
        [_, _, .., a, b] if a == b && a.is_ascii_lowercase() => &stem[..stem.len() - 1],
        _ => stem,
    }
}

/// Removes the first of the endings that leaves a long enough stem.
fn strip<'a>(word: &'a str, endings: &[&str]) -> &'a str {
    let mut stems = endings.iter().filter_map(|ending| word.strip_suffix(ending));
    stems.find(|stem| stem.chars().count() >= MIN_STEM_CHARS).unwrap_or(word)
}

pub(super) fn is_chinese(c: char) -> bool {
    ('\u{3400}'..'\u{a000}').contains(&c)
}

/// Returns whether a Russian word spells an English one in Cyrillic, as «превоут» does "prevote".
/// Only the consonants are compared, because such spellings disagree about the vowels.
fn is_loanword(russian: &str, english: &str) -> bool {
    const LETTERS: &str = "бвгдзклмнпрстфцчшbvgdzkclmnprstf";
    const SOUNDS: &[u8] = b"bvgdzklmnprstfkkkbvgdzkklmnprstf";
    let consonants = |word: &str| -> Vec<u8> {
        let position = |c| LETTERS.chars().position(|letter| letter == c);
        word.chars().filter_map(position).map(|nth| SOUNDS[nth]).collect()
    };
    !russian.is_ascii() && english.is_ascii() && {
        let sounds = consonants(russian);
        sounds.len() >= MIN_STEM_CHARS && sounds == consonants(english)
    }
}
