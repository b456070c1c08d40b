//! Writes CSV files for the spreadsheets of the user's locale.

use text::{Locale, Texts};

/// Returns the separator of the cells. Excel expects semicolons in locales that use a decimal comma.
pub(crate) fn separator(texts: &Texts) -> char {
    if Locale::of(texts).code() == "ru" { ';' } else { ',' }
}

/// Formats rows of untrusted text.
///
/// The file starts with a byte order mark, so that Excel reads it as UTF-8. If a spreadsheet would
/// evaluate a cell as a formula, the cell is prefixed with an apostrophe.
pub(crate) fn from_text(rows: &[Vec<String>], separator: char) -> String {
    let mut csv = String::from('\u{FEFF}');
    for row in rows {
        let cells: Vec<String> = row.iter().map(|cell| quote(cell, separator)).collect();
        csv += &cells.join(separator.encode_utf8(&mut [0; 4]));
        csv += "\r\n";
    }
    csv
}

/// Quotes a cell. A spreadsheet that expects another separator ignores the quotes, and starts a cell after
/// each of its own separators and line breaks.
fn quote(cell: &str, separator: char) -> String {
    let guarded = |part: &str| {
        let start = part
            .trim_start_matches(|character: char| character.is_whitespace() || character == '"');
        let is_formula = start.starts_with(['=', '+', '-', '@', '＝', '＋', '－', '＠']);
        format!("{}{}", if is_formula { "'" } else { "" }, part.replace('"', "\"\""))
    };
    let may_end_cell = |character| character != separator && ",;\t\r\n".contains(character);
    format!("\"{}\"", cell.split_inclusive(may_end_cell).map(guarded).collect::<String>())
}

/// Converts comma-separated numbers for a locale. A locale that does not separate cells with commas
/// uses them in decimals, and its spreadsheets would read `1.5` as a date. The cells must contain
/// no other commas or periods.
pub(crate) fn from_numbers(csv: String, separator: char) -> String {
    if separator == ',' {
        return csv;
    }
    let convert = |character| match character {
        ',' => separator,
        '.' => ',',
        _ => character,
    };
    csv.chars().map(convert).collect()
}

#[cfg(test)]
mod tests {
    use super::{from_numbers, from_text};

    #[test]
    fn formulas_and_quotes_are_escaped() {
        let rows = [["=1+1", " @x", "Аня, \"李\""].map(str::to_owned).to_vec()];
        assert_eq!(from_text(&rows, ','), "\u{FEFF}\"'=1+1\",\"' @x\",\"Аня, \"\"李\"\"\"\r\n");
    }

    #[test]
    fn no_formula_appears_in_a_spreadsheet_that_expects_another_separator() {
        let names = ["Cy;=1+1;x", "a,+1", "a;\"@b", "a\t-1", "a\n=1", "a; =1"];
        let rows = names.map(|name| vec!["1".to_owned(), name.to_owned()]);
        for (written, read) in [(',', ';'), (';', ','), (',', '\t')] {
            for cell in from_text(&rows, written).split([read, '\n']) {
                assert!(
                    !cell.trim_start_matches([' ', '"']).starts_with(['=', '+', '-', '@']),
                    "{cell}"
                );
            }
        }
    }

    #[test]
    fn semicolons_come_with_decimal_commas() {
        let csv = "trial,downtime_ms,finished\n1,152.25,true\n2,,false\n";
        assert_eq!(from_numbers(csv.into(), ','), csv);
        let expected = "trial;downtime_ms;finished\n1;152,25;true\n2;;false\n";
        assert_eq!(from_numbers(csv.into(), ';'), expected);
    }
}
