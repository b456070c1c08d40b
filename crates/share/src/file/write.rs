//! Writes run files. A *run file* is a recorded simulation (a *run*) saved as JSON. See
//! `docs/run-format.md` for the format.

use cluster::history::Run;
use cluster::{Cluster, Settings};
use raft::BrokenRules;
use script::{BuiltIn, SceneView, Sentence, Setting};
use serde_json::Value;
use text::key;

use super::error::FileError;
use super::schema::{
    FORMAT, LAST_VERSION_WITHOUT_START, MAX_FILE_BYTES, MAX_FILE_WORK, MODES, PACES, PROGRESS_KIND,
    PROGRESS_VERSION, START_KIND, START_VERSION, VERSION, VIEWS,
};
use crate::attachments::{AttachedScript, Attachments, ScriptStep};
use crate::codec::bytes::{ByteWriter, encode_frame};
use crate::codec::script_line;
use crate::codec::settings::settings_after;
use crate::codec::start::write_start;
use crate::replay::{self, RULES_VERSION, outcome_checksum};
use crate::saved::{Moment, Saved, SavedBookmark, Shown, truncate_name};

/// Encodes a run as JSON. The JSON includes a checksum of the final state, which this function
/// computes by replaying the run. If the replay fails, the checksum is omitted.
///
/// # Errors
/// Fails if the file would be too large, or if the script language cannot express one of the run's
/// commands. Attachments that do not fit are never left out.
pub fn to_json(saved: &Saved) -> Result<String, FileError> {
    let mut fields = run_fields(saved, replay::play(&saved.run, MAX_FILE_WORK).ok())?;
    let mut attached = attachment_fields(&saved.attachments);
    if !saved.has_valid_scene_count() {
        return Err(FileError::too_large());
    }
    let mut branches = Vec::new();
    for branch in &saved.other_branches {
        let end = replay::play(&branch.run, saved.share_of_work(branch, MAX_FILE_WORK))?;
        branches.push(object(&run_fields(branch, Some(end))?).replace('\n', "\n    "));
    }
    if !branches.is_empty() {
        attached.push(format!("\"branches\": [{}]", branches.join(", ")));
    }
    if !attached.is_empty() {
        fields.push(format!("\"attachments\": {{\n    {}\n  }}", attached.join(",\n    ")));
    }
    let text = object(&fields) + "\n";
    if text.len() > MAX_FILE_BYTES { Err(FileError::too_large()) } else { Ok(text) }
}

/// Returns all fields except the attachments. `end` is the run's final state.
fn run_fields(saved: &Saved, end: Option<Cluster>) -> Result<Vec<String>, FileError> {
    let Saved { run, shown, bookmarks, name, .. } = saved;
    let mut fields = vec![
        format!("\"format\": {}", quoted(FORMAT)),
        format!(
            "\"version\": {}",
            if run.start.is_some() { VERSION } else { LAST_VERSION_WITHOUT_START }
        ),
        format!("\"settings\": {{\n    {}\n  }}", settings_fields(&run.settings).join(",\n    ")),
        format!("\"acts\": {}", list(&action_fields(run)?)),
        format!("\"events\": {}", run.steps),
        format!("\"shown\": {}", display_state_fields(shown)),
    ];
    if let Some(start) = &run.start {
        let mut encoded = ByteWriter::default();
        write_start(&mut encoded, start);
        let encoded = encode_frame(START_KIND, START_VERSION, &encoded.into_bytes());
        fields.insert(3, format!("\"start\": {}", quoted(&encoded)));
    }
    if let Some(name) = name {
        fields.insert(2, format!("\"name\": {}", quoted(&truncate_name(name))));
    }
    if !bookmarks.is_empty() {
        let bookmarks = bookmarks.iter().map(bookmark_fields);
        fields.push(format!("\"bookmarks\": {}", list(&bookmarks.collect::<Vec<_>>())));
    }
    fields.push(format!("\"rules_version\": {RULES_VERSION}"));
    if let Some(end) = end {
        fields.push(format!("\"outcome_checksum\": \"{:08x}\"", outcome_checksum(&end)));
    }
    Ok(fields)
}

/// Formats a JSON object with one field per line.
fn object(fields: &[String]) -> String {
    format!("{{\n  {}\n}}", fields.join(",\n  "))
}

/// Formats a JSON array with one item per line.
fn list(items: &[String]) -> String {
    if items.is_empty() {
        return "[]".to_string();
    }
    format!("[\n    {}\n  ]", items.join(",\n    "))
}

fn quoted(text: &str) -> String {
    Value::from(text).to_string()
}

fn settings_fields(settings: &Settings) -> Vec<String> {
    // The seed is quoted because many JSON parsers cannot represent every 64-bit integer.
    let mut fields = vec![
        format!("\"servers\": {}", settings.servers),
        format!("\"seed\": \"{}\"", settings.seed),
    ];
    let explicit = Setting::all_of(settings).into_iter().filter(|it| !it.is_omitted());
    for setting in explicit {
        let (name, value) = name_and_value(setting);
        fields.push(format!("{}: {}", quoted(&name), quoted(&value)));
    }
    fields.push(format!("\"broken\": {}", rule_list(settings.raft.broken)));
    fields
}

fn rule_list(rules: BrokenRules) -> String {
    let names: Vec<String> = rules.iter().map(|rule| quoted(rule.name())).collect();
    format!("[{}]", names.join(", "))
}

/// Formats a setting as it would appear in a script, and splits the text into a name and a value.
fn name_and_value(setting: Setting) -> (String, String) {
    let text = setting.to_string();
    let parts = match setting {
        // The name includes the server, because several servers can have their own latency.
        Setting::LatencyOf(..) => text.rsplit_once(' '),
        _ => text.split_once(' '),
    };
    let (name, value) = parts.unwrap_or((&text, ""));
    (name.to_string(), value.to_string())
}

fn action_fields(run: &Run) -> Result<Vec<String>, FileError> {
    let mut settings = run.settings;
    let mut fields = Vec::new();
    for (nth, action) in run.commands.iter().enumerate() {
        let inexpressible =
            || FileError::new(format!("acts[{nth}].do"), Sentence::of(key!("file-no-script-form")));
        let lines = script_line::to_lines(&action.command, &settings).ok_or_else(inexpressible)?;
        let lines: Vec<String> = lines.iter().map(|line| quoted(&line.stored_line())).collect();
        let command_json = match &lines[..] {
            [line] => line.clone(),
            lines => format!("[{}]", lines.join(", ")),
        };
        fields.push(format!(
            "{{\"after\": {}, \"at_us\": {}, \"do\": {command_json}}}",
            action.after, action.at
        ));
        settings = settings_after(settings, &action.command);
    }
    Ok(fields)
}

fn display_state_fields(shown: &Shown) -> String {
    let Shown { position, at, mode, view } = *shown;
    format!("{{{}, {}}}", moment_fields(Moment { position, at, mode }), view_fields(view))
}

fn moment_fields(Moment { position, at, mode }: Moment) -> String {
    format!("\"event\": {position}, \"at_us\": {at}, \"mode\": \"{}\"", name_in(&MODES, mode))
}

fn view_fields(view: SceneView) -> String {
    let roles = if view.shows_roles { ", \"roles\": true" } else { "" };
    let wide = if view.is_wide { ", \"wide\": true" } else { "" };
    format!("\"view\": \"{}\"{roles}{wide}", name_in(&VIEWS, view.main))
}

fn bookmark_fields(bookmark: &SavedBookmark) -> String {
    let SavedBookmark { name, position, at, mode, view, order, is_current, .. } = bookmark;
    let name = quoted(&truncate_name(name));
    let mut fields = vec![format!("\"event\": {position}, \"at_us\": {at}, \"name\": {name}")];
    fields.extend(mode.map(|mode| format!("\"mode\": \"{}\"", name_in(&MODES, mode))));
    fields.push(format!("{}, \"order\": {order}", view_fields(*view)));
    fields.extend(is_current.then(|| "\"current\": true".to_owned()));
    fields.push(format!("\"scene\": {{{}}}", scene_fields(bookmark).join(", ")));
    format!("{{{}}}", fields.join(", "))
}

fn scene_fields(SavedBookmark { note, end, pace, built_in, .. }: &SavedBookmark) -> Vec<String> {
    let mut fields = vec![format!("\"pace\": \"{}\"", name_in(&PACES, *pace))];
    fields.extend(end.map(|end| format!("\"end\": {{{}}}", moment_fields(end))));
    fields.extend(built_in.as_ref().map(|built_in| match built_in {
        BuiltIn::Lesson(id) => format!("\"lesson\": {}", quoted(id)),
        BuiltIn::Walkthrough(rules) => format!("\"without\": {}", rule_list(*rules)),
    }));
    fields.extend((!note.is_empty()).then(|| format!("\"note\": {}", quoted(note))));
    fields
}

fn name_in<T: PartialEq>(names: &[(&'static str, T)], value: T) -> &'static str {
    names.iter().find(|(_, known)| *known == value).map_or("", |(name, _)| name)
}

fn attachment_fields(attachments: &Attachments) -> Vec<String> {
    let mut fields = Vec::new();
    if !attachments.scripts.is_empty() {
        let scripts: Vec<String> = attachments.scripts.iter().map(script_fields).collect();
        fields.push(format!("\"scripts\": [{}]", scripts.join(", ")));
    }
    if let Some(lesson) = &attachments.lesson {
        let mut progress = ByteWriter::default();
        lesson.write_progress(&mut progress);
        let progress = encode_frame(PROGRESS_KIND, PROGRESS_VERSION, &progress.into_bytes());
        let (source, progress) = (quoted(&lesson.source), quoted(&progress));
        fields.push(format!("\"lesson\": {{\"source\": {source}, \"progress\": {progress}}}"));
    }
    fields
}

fn script_fields(script: &AttachedScript) -> String {
    let step = |&ScriptStep { from, to, commands_run, at, mode, .. }: &ScriptStep| {
        format!(
            "\n      {{\"from\": {from}, \"to\": {to}, \"commands\": {commands_run}, \
             \"at_us\": {at}, \"mode\": \"{}\"}}",
            name_in(&MODES, mode)
        )
    };
    let steps: Vec<String> = script.steps.iter().map(step).collect();
    format!("{{\"source\": {}, \"steps\": [{}\n    ]}}", quoted(&script.source), steps.join(","))
}
