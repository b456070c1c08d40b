// Tracing for the Raft lab of MIT 6.5840, to be checked with `raft-workshop check`.
// Copy this file next to raft.go and edit the two marked places. It needs Go 1.15 or later.
// docs/mit-6.5840.md lists the calls to add to your code.

package raft

import (
	"encoding/json"
	"fmt"
	"os"
	"reflect"
	"strconv"
	"strings"
	"sync"
	"time"
)

// EDIT 1: use the names of your own fields.
func (rf *Raft) traceState() traceState {
	return traceState{
		Term:          rf.currentTerm,
		VotedFor:      rf.votedFor, // -1 for no vote
		IsCandidate:   rf.role == Candidate,
		IsLeader:      rf.role == Leader,
		CommitIndex:   rf.commitIndex,
		SnapshotIndex: rf.lastIncludedIndex, // 0 until you implement snapshots
		Log:           rf.log[1:],           // the entries after the snapshot, without a placeholder
	}
}

// EDIT 2: if a field of your RPCs or log entries is not named as in Figure 2, map it here.
var traceFieldNames = map[string]string{
	// "NewEntries": "Entries",
}

type traceState struct {
	Term, VotedFor, CommitIndex, SnapshotIndex int
	IsCandidate, IsLeader                      bool
	Log                                        interface{}
}

type traceLine map[string]interface{}

var (
	traceMutex sync.Mutex
	// The latest instance of each server. The tester leaves earlier ones running for a while.
	traceInstances = map[int]*Raft{}
	traceIDs       = map[int]string{}
	// The election timeout, in milliseconds, of a timer reset that has not been logged yet.
	traceTimeouts = map[*Raft]float64{}
)

// trace logs the server's state after a step. Hold rf.mu.
func (rf *Raft) trace(event string) {
	line := rf.traceStep(event)
	if event == "restart" {
		line["applied"] = rf.traceState().SnapshotIndex
		members := make([]int, len(rf.peers))
		for i := range members {
			members[i] = i
		}
		line["members"] = members
		line["options"] = []string{"no-op", "batches", "snapshots"}
	}
	rf.traceWrite(line)
}

// traceTimer notes that the election timer was reset. Calling it is optional. The reset is logged
// with the current step, so call it before the step's own trace call. Hold rf.mu.
func (rf *Raft) traceTimer(timeout time.Duration) {
	if !rf.traceState().IsLeader {
		traceMutex.Lock()
		defer traceMutex.Unlock()
		traceTimeouts[rf] = float64(timeout) / float64(time.Millisecond)
	}
}

// traceRequest logs an RPC that the server has handled. Hold rf.mu.
func (rf *Raft) traceRequest(args interface{}) {
	line, message := rf.traceStep("receive"), traceFields(args)
	kind := traceType(args)
	line.require(args, message, traceRequired[kind]...)
	message["type"] = kind
	line["message"] = message
	rf.traceWrite(line)
}

// traceReply logs a reply that the server has handled. Hold rf.mu.
func (rf *Raft) traceReply(peer int, args, reply interface{}) {
	state, request, message := rf.traceState(), traceFields(args), traceFields(reply)
	line, kind := rf.traceStep("receive"), traceType(args)
	line.require(reply, message, traceRequired[kind+"Reply"]...)
	sentIn, hasSentIn := request["term"].(int)
	isAwaited := state.IsLeader
	if kind == "RequestVote" {
		isAwaited = state.IsCandidate
	}
	if term, _ := message["term"].(int); term > state.Term && (sentIn != state.Term || !isAwaited) {
		return // Ignoring an outdated reply is the same as losing it.
	}
	if hasSentIn && (message["success"] == true || message["votegranted"] == true) {
		message["term"] = sentIn // Some handlers fill in reply.Term before they update their term.
	}
	prev, hasPrev := request["prevlogindex"].(int)
	if entries, ok := request["entries"].([]int); ok && hasPrev && message["success"] == true {
		message["matchindex"] = prev + len(entries)
	}
	message["type"] = kind + "Reply"
	line["from"], line["message"] = peer, message
	rf.traceWrite(line)
}

// traceApply logs an ApplyMsg. Call it right before sending on applyCh. It needs no lock.
func (rf *Raft) traceApply(msg interface{}) {
	fields, line, name := traceFields(msg), traceLine{"event": "apply"}, "CommandIndex"
	if fields["snapshotvalid"] == true {
		line["event"], name = "restore", "SnapshotIndex"
	}
	line.require(msg, fields, name)
	if index, ok := fields[strings.ToLower(name)]; ok {
		line["index"] = index
	}
	rf.traceWrite(line)
}

// The fields that each message has in Figures 2 and 13.
var traceRequired = map[string][]string{
	"RequestVote":          {"Term", "CandidateId", "LastLogIndex", "LastLogTerm"},
	"RequestVoteReply":     {"Term", "VoteGranted"},
	"AppendEntries":        {"Term", "LeaderId", "PrevLogIndex", "PrevLogTerm", "Entries", "LeaderCommit"},
	"AppendEntriesReply":   {"Term", "Success"},
	"InstallSnapshot":      {"Term", "LeaderId", "LastIncludedIndex", "LastIncludedTerm"},
	"InstallSnapshotReply": {"Term"},
}

// require lists the fields that a struct lacks, so that the checker can name them in a warning.
func (line traceLine) require(source interface{}, fields traceLine, names ...string) {
	for _, name := range names {
		if fields[strings.ToLower(name)] == nil {
			missing, _ := line["fieldsNotFound"].([]string)
			line["fieldsNotFound"] = append(missing, traceName(source)+"."+name)
		}
	}
}

func (rf *Raft) traceStep(event string) traceLine {
	state, role := rf.traceState(), "follower"
	if state.IsLeader {
		role = "leader"
	} else if state.IsCandidate {
		role = "candidate"
	}
	line := traceLine{
		"event": event, "term": state.Term, "role": role, "votedFor": state.VotedFor,
		"commit": state.CommitIndex, "logFrom": state.SnapshotIndex + 1,
		"log": traceTerms(reflect.ValueOf(state.Log)),
	}
	traceMutex.Lock()
	defer traceMutex.Unlock()
	if timeout, ok := traceTimeouts[rf]; ok {
		line["newTimeout"] = timeout
		delete(traceTimeouts, rf)
	}
	return line
}

func (rf *Raft) traceWrite(line traceLine) {
	traceMutex.Lock()
	defer traceMutex.Unlock()
	if line["event"] == "restart" {
		traceInstances[rf.me], traceIDs[rf.me] = rf, strconv.FormatInt(time.Now().UnixNano(), 36)
	}
	// Older skeletons have rf.killed(). The current one runs each server in its own process.
	if server, ok := interface{}(rf).(interface{ killed() bool }); ok && server.killed() {
		return
	}
	if latest := traceInstances[rf.me]; latest != nil && latest != rf {
		return
	}
	line["server"], line["time"] = rf.me, time.Now().Format("15:04:05.000000")
	// The tester copies the persister before it kills a server, so an instance's last lines can be lost.
	line["instance"] = traceIDs[rf.me]
	if text, err := json.Marshal(line); err == nil {
		os.Stdout.Write(append(text, '\n'))
	}
}

// traceType recognizes an RPC by its fields. Otherwise it returns the struct's name, without "Args".
func traceType(args interface{}) string {
	switch request := traceFields(args); {
	case request["lastincludedindex"] != nil || request["lastincludedterm"] != nil:
		return "InstallSnapshot"
	case request["candidateid"] != nil || request["lastlogindex"] != nil:
		return "RequestVote"
	case request["prevlogindex"] != nil || request["entries"] != nil || request["leadercommit"] != nil:
		return "AppendEntries"
	}
	return strings.TrimSuffix(traceName(args), "Args")
}

func traceName(value interface{}) string {
	name := fmt.Sprintf("%T", value)
	return name[strings.LastIndex(name, ".")+1:]
}

// traceFields returns a struct's numbers, flags and log entries by their lower-case names.
func traceFields(message interface{}) traceLine {
	return traceStruct(reflect.ValueOf(message))
}

func traceStruct(value reflect.Value) traceLine {
	fields := traceLine{}
	for value = reflect.Indirect(value); value.Kind() == reflect.Ptr; {
		value = value.Elem()
	}
	for i := 0; value.Kind() == reflect.Struct && i < value.NumField(); i++ {
		name, field := value.Type().Field(i).Name, value.Field(i)
		if mapped, ok := traceFieldNames[name]; ok {
			name = mapped
		}
		switch name, kind := strings.ToLower(name), field.Kind(); {
		case kind == reflect.Bool:
			fields[name] = field.Bool()
		case kind >= reflect.Int && kind <= reflect.Int64:
			fields[name] = int(field.Int())
		case kind >= reflect.Uint && kind <= reflect.Uint64:
			fields[name] = int(field.Uint())
		case kind == reflect.Slice && field.Type().Elem().Kind() != reflect.Uint8:
			fields[name] = traceTerms(field)
		}
	}
	return fields
}

// traceTerms returns the term of each log entry, or a hint that the checker prints as a warning.
func traceTerms(entries reflect.Value) interface{} {
	if entries.Kind() != reflect.Slice {
		return "not a slice; see traceState"
	}
	terms, field := []int{}, -1
	for i := 0; i < entries.Len(); i++ {
		entry := reflect.Indirect(entries.Index(i))
		for j := 0; field < 0 && entry.Kind() == reflect.Struct && j < entry.NumField(); j++ {
			if name := entry.Type().Field(j).Name; name == "Term" || traceFieldNames[name] == "Term" {
				field = j
			}
		}
		if field < 0 {
			return "no Term field; see traceFieldNames"
		}
		terms = append(terms, int(entry.Field(field).Convert(reflect.TypeOf(0)).Int()))
	}
	return terms
}
