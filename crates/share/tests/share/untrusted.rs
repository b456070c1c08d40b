//! Fuzz tests: any link, file or stored session yields either a usable run or a readable error.

use std::fmt::Display;

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use cluster::Mode;
use cluster::history::Run;
use proptest::collection::vec;
use proptest::prelude::*;
use proptest::sample::Index;
use share::file::{from_json, to_json};
use share::link::{from_fragment, to_fragment};
use share::store::{self, Stored};
use share::{Saved, Shown, View, to_script};

use super::cases;
use super::runs::{continued_runs, presentation_run, saved, shown_at_the_end};

/// Frames `body` with a valid length and checksum, independently of the code under test.
pub fn framed(prefix: &str, body: &[u8]) -> String {
    let mut bytes = Vec::new();
    let mut len = body.len();
    while len > 0x7f {
        bytes.push(len as u8 | 0x80);
        len >>= 7;
    }
    bytes.push(len as u8);
    bytes.extend_from_slice(body);
    let sum = crc_32(&[prefix.as_bytes(), &bytes].concat());
    bytes.extend(sum.to_le_bytes());
    format!("{prefix}{}", URL_SAFE_NO_PAD.encode(bytes))
}

pub fn crc_32(bytes: &[u8]) -> u32 {
    let mut sum = u32::MAX;
    for byte in bytes {
        sum ^= u32::from(*byte);
        for _ in 0..8 {
            sum = if sum & 1 == 1 { sum >> 1 ^ 0xedb8_8320 } else { sum >> 1 };
        }
    }
    !sum
}

/// Returns the body of a frame.
pub fn body(text: &str) -> Vec<u8> {
    let encoded = text.split_once('.').expect("the prefix ends with a dot").1;
    let bytes = URL_SAFE_NO_PAD.decode(encoded).expect("the frame is base64url");
    let len_bytes = 1 + bytes.iter().take_while(|byte| **byte > 0x7f).count();
    bytes[len_bytes..bytes.len() - 4].to_vec()
}

/// Checks that an opened run can be shared again, or that its error is readable.
fn check<E: Display>(opened: Result<Saved, E>) -> Result<(), TestCaseError> {
    match opened {
        Ok(saved) => {
            if let Ok(fragment) = to_fragment(&saved) {
                prop_assert_eq!(from_fragment(&fragment), Ok(saved.clone()));
            }
            if let Ok(text) = to_json(&saved) {
                prop_assert_eq!(from_json(text.as_bytes()), Ok(saved.clone()));
            }
            // The run may be too long for a script, but exporting it must not panic.
            let _ = to_script(&saved.run);
        }
        Err(error) => prop_assert!(error.to_string().contains(' '), "{}", error),
    }
    Ok(())
}

/// A random corruption of a byte string.
#[derive(Clone, Debug)]
enum Mutation {
    Byte(Index, u8),
    Bit(Index, u8),
    Cut(Index, u8),
    Insert(Index, Vec<u8>),
    End(Index),
}

fn mutations() -> impl Strategy<Value = Vec<Mutation>> {
    let at = any::<Index>;
    let mutation = prop_oneof![
        (at(), any::<u8>()).prop_map(|(at, byte)| Mutation::Byte(at, byte)),
        (at(), 0..8_u8).prop_map(|(at, bit)| Mutation::Bit(at, bit)),
        (at(), 1..9_u8).prop_map(|(at, count)| Mutation::Cut(at, count)),
        (at(), vec(any::<u8>(), 1..5)).prop_map(|(at, bytes)| Mutation::Insert(at, bytes)),
        at().prop_map(Mutation::End),
    ];
    vec(mutation, 1..5)
}

impl Mutation {
    fn apply(&self, bytes: &mut Vec<u8>) {
        let len = bytes.len();
        match self {
            Self::Insert(at, more) => {
                let at = at.index(len + 1);
                bytes.splice(at..at, more.iter().copied());
            }
            _ if len == 0 => {}
            Self::Byte(at, byte) => bytes[at.index(len)] = *byte,
            Self::Bit(at, bit) => bytes[at.index(len)] ^= 1 << bit,
            Self::Cut(at, count) => {
                let start = at.index(len);
                bytes.drain(start..(start + usize::from(*count)).min(len));
            }
            Self::End(at) => bytes.truncate(at.index(len)),
        }
    }
}

fn mutated(mut bytes: Vec<u8>, mutations: &[Mutation]) -> Vec<u8> {
    mutations.iter().for_each(|mutation| mutation.apply(&mut bytes));
    bytes
}

proptest! {
    #![proptest_config(cases(300))]

    #[test]
    fn arbitrary_text_is_handled(text in "#?r?[0-9]{0,2}\\.?\\PC{0,60}") {
        check(from_fragment(&text))?;
        prop_assert!(Stored::from_text(&text).is_err());
    }

    #[test]
    fn arbitrary_bodies_are_handled(bytes in vec(any::<u8>(), 0..200)) {
        for prefix in ["r1.", "r2.", "r3.", "r4."] {
            check(from_fragment(&framed(prefix, &bytes)))?;
        }
        for prefix in ["s1.", "s2.", "s3.", "s4.", "s5.", "s6."] {
            let text = framed(prefix, &bytes);
            prop_assert_eq!(store::open(&text).err(), Stored::from_text(&text).err());
        }
    }

    #[test]
    fn corrupted_links_are_handled(saved in saved(0..30), mutations in mutations()) {
        let link = to_fragment(&saved).expect("a short run has a link");
        let bytes = mutated(link.into_bytes(), &mutations);
        check(from_fragment(&String::from_utf8_lossy(&bytes)))?;
    }

    #[test]
    fn corrupted_bodies_are_handled(saved in saved(0..30), mutations in mutations()) {
        let link = to_fragment(&saved).expect("a short run has a link");
        let bytes = mutated(body(&link), &mutations);
        check(from_fragment(&framed("r3.", &bytes)))?;
    }

    #[test]
    fn corrupted_starting_states_are_handled(run in continued_runs(0..60), mutations in mutations()) {
        let shown = Shown { position: 0, at: 0, mode: Mode::Flow, view: View::Cluster.into() };
        let saved = Saved::new(run, shown);
        let Ok(link) = to_fragment(&saved) else {
            // Many messages in flight can exceed the size limit of a link.
            return Ok(());
        };
        let bytes = mutated(body(&link), &mutations);
        check(from_fragment(&framed("r3.", &bytes)))?;
        // Any accepted starting state must be safe to simulate further.
        if let Ok(opened) = from_fragment(&framed("r3.", &bytes)) {
            let more = Run { steps: opened.run.steps + 300, ..opened.run };
            let _ = more.play(|_, _| {});
        }
    }

    #[test]
    fn corrupted_files_are_handled(saved in saved(0..30), mutations in mutations()) {
        let text = to_json(&saved).expect("a short run can be saved");
        check(from_json(&mutated(text.into_bytes(), &mutations)))?;
    }

    #[test]
    fn arbitrary_files_are_handled(bytes in vec(any::<u8>(), 0..200)) {
        check(from_json(&bytes))?;
    }
}

#[test]
fn the_frame_matches_its_specification() {
    let run = presentation_run(20, 1);
    let shown = shown_at_the_end(&run);
    let saved = Saved::new(run, shown);
    let link = to_fragment(&saved).expect("a short run has a link");
    assert_eq!(link, format!("#{}", framed("r3.", &body(&link))));
}
