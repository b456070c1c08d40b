// Package raft is a small Raft in the shape of the MIT 6.5840 lab. It tests ../trace.go, which
// has to be copied into this directory first. The environment variable BUG enables one bug.
package raft

import (
	"os"
	"sync"
	"time"
)

type Role int

const (
	Follower Role = iota
	Candidate
	Leader
)

type Entry struct {
	Term    int
	Command interface{}
}

type ApplyMsg struct {
	CommandValid, SnapshotValid bool
	CommandIndex, SnapshotIndex int
}

// Disk is the persistent state.
type Disk struct {
	currentTerm, votedFor, lastIncludedIndex int
	log                                      []Entry // log[0] has the term at lastIncludedIndex.
}

type Raft struct {
	mu    sync.Mutex
	peers []*Raft
	me    int
	Disk
	saved                           Disk
	role                            Role
	votes, commitIndex, lastApplied int
	nextIndex, matchIndex           []int
}

type RequestVoteArgs struct{ Term, CandidateId, LastLogIndex, LastLogTerm int }

type RequestVoteReply struct {
	Term        int
	VoteGranted bool
}

type AppendEntriesArgs struct {
	Term, LeaderId, PrevLogIndex, PrevLogTerm, LeaderCommit int
	Entries                                                 []Entry
}

type AppendEntriesReply struct {
	Term    int
	Success bool
}

type InstallSnapshotArgs struct {
	Term, LeaderId, LastIncludedIndex, LastIncludedTerm int
	Data                                                []byte
}

type InstallSnapshotReply struct{ Term int }

func bug(name string) bool { return os.Getenv("BUG") == name }

func Make(me, servers int, disk Disk) *Raft {
	rf := &Raft{peers: make([]*Raft, servers), me: me, Disk: disk, saved: disk}
	rf.log = append([]Entry{}, disk.log...)
	rf.nextIndex, rf.matchIndex = make([]int, servers), make([]int, servers)
	rf.commitIndex, rf.lastApplied = rf.lastIncludedIndex, rf.lastIncludedIndex
	rf.trace("restart")
	return rf
}

func (rf *Raft) persist() {
	rf.saved = rf.Disk
	rf.saved.log = append([]Entry{}, rf.log...)
	if bug("vote-not-persisted") {
		rf.saved.votedFor = -1
	}
	if bug("snapshot-index-not-persisted") {
		rf.saved.lastIncludedIndex = 0
	}
}

func (rf *Raft) lastIndex() int { return rf.lastIncludedIndex + len(rf.log) - 1 }

func (rf *Raft) termAt(index int) int { return rf.log[index-rf.lastIncludedIndex].Term }

// resetTimer only logs the reset, because the tests start every election themselves.
func (rf *Raft) resetTimer() { rf.traceTimer(300 * time.Millisecond) }

func (rf *Raft) observe(term int) {
	if term > rf.currentTerm {
		rf.currentTerm, rf.votedFor, rf.role = term, -1, Follower
		rf.persist()
	}
}

func (rf *Raft) startElection() *RequestVoteArgs {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.currentTerm, rf.votedFor, rf.role, rf.votes = rf.currentTerm+1, rf.me, Candidate, 1
	rf.persist()
	rf.resetTimer()
	rf.trace("candidate")
	lastTerm := rf.termAt(rf.lastIndex())
	if bug("current-term-as-last-term") {
		lastTerm = rf.currentTerm
	}
	return &RequestVoteArgs{rf.currentTerm, rf.me, rf.lastIndex(), lastTerm}
}

func (rf *Raft) RequestVote(args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.traceRequest(args)
	rf.observe(args.Term)
	lastTerm := rf.termAt(rf.lastIndex())
	isUpToDate := args.LastLogTerm > lastTerm ||
		args.LastLogTerm == lastTerm && args.LastLogIndex >= rf.lastIndex()
	if bug("longer-log-wins") {
		isUpToDate = args.LastLogIndex >= rf.lastIndex()
	}
	isFree := rf.votedFor == -1 || rf.votedFor == args.CandidateId
	reply.Term, reply.VoteGranted = rf.currentTerm, args.Term == rf.currentTerm && isFree && isUpToDate
	if reply.VoteGranted {
		rf.votedFor = args.CandidateId
		rf.persist()
	}
	if reply.VoteGranted || bug("denied-vote-resets-timer") {
		rf.resetTimer()
	}
}

func (rf *Raft) handleVote(peer int, args *RequestVoteArgs, reply *RequestVoteReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.traceReply(peer, args, reply)
	rf.observe(reply.Term)
	if rf.role != Candidate || args.Term != rf.currentTerm || !reply.VoteGranted {
		return
	}
	if rf.votes++; rf.votes > len(rf.nextIndex)/2 {
		rf.role = Leader
		for i := range rf.nextIndex {
			rf.nextIndex[i], rf.matchIndex[i] = rf.lastIndex()+1, 0
		}
	}
}

func (rf *Raft) Start(command interface{}) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	if rf.role == Leader {
		rf.log = append(rf.log, Entry{rf.currentTerm, command})
		rf.persist()
		rf.trace("append")
	}
}

// request returns the leader's next message for a peer.
func (rf *Raft) request(peer int) interface{} {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	prev := rf.nextIndex[peer] - 1
	if prev < rf.lastIncludedIndex && bug("snapshot-term-missing") {
		return &InstallSnapshotArgs{rf.currentTerm, rf.me, rf.lastIncludedIndex, 0, nil}
	} else if prev < rf.lastIncludedIndex {
		return &InstallSnapshotArgs{rf.currentTerm, rf.me, rf.lastIncludedIndex, rf.log[0].Term, nil}
	}
	entries := append([]Entry(nil), rf.log[prev+1-rf.lastIncludedIndex:]...)
	return &AppendEntriesArgs{rf.currentTerm, rf.me, prev, rf.termAt(prev), rf.commitIndex, entries}
}

func (rf *Raft) AppendEntries(args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.traceRequest(args)
	rf.observe(args.Term)
	if reply.Term = rf.currentTerm; args.Term < rf.currentTerm {
		return
	}
	rf.resetTimer()
	if !bug("candidate-stays") {
		rf.role = Follower
	}
	if bug("vote-reset-by-heartbeat") {
		rf.votedFor = -1
	}
	prev, last := args.PrevLogIndex, args.PrevLogIndex+len(args.Entries)
	if prev < rf.lastIncludedIndex || prev > rf.lastIndex() || rf.termAt(prev) != args.PrevLogTerm {
		return
	}
	for i, entry := range args.Entries {
		if index := prev + 1 + i; index > rf.lastIndex() || rf.termAt(index) != entry.Term {
			rf.log = append(rf.log[:index-rf.lastIncludedIndex], entry)
		}
	}
	if bug("heartbeat-truncates") && last >= rf.commitIndex {
		rf.log = rf.log[:last+1-rf.lastIncludedIndex]
	}
	if !bug("entry-not-persisted") {
		rf.persist()
	}
	for rf.commitIndex < args.LeaderCommit && rf.commitIndex < last {
		rf.commitIndex++
	}
	reply.Success = true
}

func (rf *Raft) handleAppend(peer int, args *AppendEntriesArgs, reply *AppendEntriesReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.traceReply(peer, args, reply)
	rf.observe(reply.Term)
	if rf.role != Leader || args.Term != rf.currentTerm {
		return
	}
	matched := args.PrevLogIndex + len(args.Entries)
	if bug("match-index-guessed") {
		matched = rf.lastIndex()
	}
	if reply.Success && matched >= rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = matched, matched+1
		rf.advanceCommitIndex()
	} else if !reply.Success && args.PrevLogIndex > rf.matchIndex[peer] && !bug("next-index-never-lowered") {
		rf.nextIndex[peer] = args.PrevLogIndex
	}
}

func (rf *Raft) advanceCommitIndex() {
	needed := len(rf.matchIndex)/2 + 1
	if bug("majority-off-by-one") {
		needed--
	}
	for index := rf.lastIndex(); index > rf.commitIndex && !bug("never-commits"); index-- {
		count := 1
		for peer, matched := range rf.matchIndex {
			if peer != rf.me && matched >= index {
				count++
			}
		}
		if count >= needed && (rf.termAt(index) == rf.currentTerm || bug("old-term-committed")) {
			rf.commitIndex = index
		}
	}
}

func (rf *Raft) Snapshot(index int) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	rf.compact(index, rf.termAt(index))
}

func (rf *Raft) compact(index, term int) {
	log := []Entry{{Term: term}}
	if index <= rf.lastIndex() && rf.termAt(index) == term {
		log = append(log, rf.log[index+1-rf.lastIncludedIndex:]...)
	}
	rf.log, rf.lastIncludedIndex = log, index
	rf.persist()
	rf.trace("snapshot")
}

func (rf *Raft) InstallSnapshot(args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.traceRequest(args)
	rf.observe(args.Term)
	if reply.Term = rf.currentTerm; args.Term < rf.currentTerm {
		return
	}
	rf.resetTimer()
	if rf.role = Follower; args.LastIncludedIndex > rf.commitIndex {
		rf.commitIndex, rf.lastApplied = args.LastIncludedIndex, args.LastIncludedIndex
		rf.compact(args.LastIncludedIndex, args.LastIncludedTerm)
		if !bug("snapshot-not-delivered") {
			rf.traceApply(ApplyMsg{SnapshotValid: true, SnapshotIndex: args.LastIncludedIndex})
		}
	}
}

func (rf *Raft) handleSnapshot(peer int, args *InstallSnapshotArgs, reply *InstallSnapshotReply) {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	defer rf.traceReply(peer, args, reply)
	rf.observe(reply.Term)
	if rf.role == Leader && args.Term == rf.currentTerm && args.LastIncludedIndex > rf.matchIndex[peer] {
		rf.matchIndex[peer], rf.nextIndex[peer] = args.LastIncludedIndex, args.LastIncludedIndex+1
	}
}

func (rf *Raft) apply() {
	rf.mu.Lock()
	defer rf.mu.Unlock()
	first := rf.lastApplied + 1
	for ; rf.lastApplied < rf.commitIndex; rf.lastApplied++ {
		index := rf.lastApplied + 1
		if bug("applied-out-of-order") {
			index = rf.commitIndex - (index - first)
		}
		rf.traceApply(ApplyMsg{CommandValid: true, CommandIndex: index})
	}
}
