//! Room codes: six-character strings of letters and digits that are easy to read aloud.

/// The alphabet of room codes. No two of its characters look alike, as 0 and O, 1 and I, or 8 and B
/// do. It also has no vowels, so a code cannot spell a word.
const ALPHABET: &[u8] = b"23456789CDFHJKMNPRTVWX";

/// The length of a code. Six characters give over 100 million codes. At one guess per second,
/// finding a given room takes two years on average.
const LENGTH: usize = 6;

/// Derives a code from a random number.
pub fn generate(mut random: u64) -> String {
    let mut next_char = || {
        let byte = ALPHABET[(random % ALPHABET.len() as u64) as usize];
        random /= ALPHABET.len() as u64;
        char::from(byte)
    };
    (0..LENGTH).map(|_| next_char()).collect()
}

/// Normalizes a code that a user has typed. Ignores case, spaces and dashes, and maps look-alike
/// characters, including Cyrillic ones, to the code alphabet.
pub fn normalize(typed: &str) -> String {
    let upper = typed.chars().flat_map(char::to_uppercase).filter(|c| c.is_alphanumeric());
    upper
        .take(2 * LENGTH)
        .map(|c| match c {
            'B' | 'В' => '8',
            'S' => '5',
            'Z' => '2',
            'З' => '3',
            'G' => '6',
            'С' => 'C',
            'К' => 'K',
            'М' => 'M',
            'Н' => 'H',
            'Р' => 'P',
            'Т' => 'T',
            'Х' => 'X',
            other => other,
        })
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn typed_codes_are_normalized() {
        assert_eq!(generate(0), "222222");
        let code = generate(98_765_432_109);
        assert_eq!(code.len(), LENGTH);
        assert_eq!(normalize(&format!(" {}-{} ", code[..3].to_lowercase(), &code[3..])), code);
        // Typed with a Russian keyboard layout.
        assert_eq!(normalize("кмн рт5"), "KMHPT5");
        assert_eq!(normalize("zзbвsg"), "238856");
    }
}
