package meeting

import (
	"cmp"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"time"

	"thuky/meeting/entrykey"
	"thuky/meeting/lazy"
	"thuky/meeting/name"
	"thuky/meeting/tally/graded"
)

// A ResultChange records that a declared result was changed, removed or added by [Revised],
// or undone by [Retracted]. Changes are derived when the record is replayed, and are not
// stored, so that no event can leave one out.
type ResultChange struct {
	Before *Round // nil if the result was added after the meeting had closed
	After  *Round // nil if the result was removed

	Seq        uint64 // the event that made the change
	At         time.Time
	Reason     string // empty until the secretary gives one; see ChangeExplained
	AfterClose bool
	Redeclared bool // After was declared at the meeting, and not calculated by a correction

	wasSecret     bool // the vote was confidential at the time
	undidDecision bool // the result stayed, but an event that completed it was undone
}

// ChangeExplained gives or replaces the reason for the changes to declared results that
// the event numbered Seq made.
type ChangeExplained struct {
	Seq    uint64 `json:"seq"`
	Reason string `json:"reason"`
}

var _ = registerEvent[ChangeExplained]()

// Kind returns the name and version of the event in the record.
func (ChangeExplained) Kind() string { return "change-explained/1" }

func (b ChangeExplained) check(*Meeting, time.Time) error { return checkReason(b.Reason) }

func (b ChangeExplained) apply(m *Meeting, _ Event) { m.explanations = append(m.explanations, b) }

// Vote returns the vote as the change left it or, if it was removed, as it had been.
func (c ResultChange) Vote() *Round { return cmp.Or(c.After, c.Before) }

// Key returns the key of the passage that reports c, if the minutes report it apart from its vote.
func (c ResultChange) Key() EntryKey {
	key := EntryKey(fmt.Sprintf("%s/%s/%d", entrykey.ChangedResult, c.Vote().ID, c.Seq))
	if c.Vote().Demand != nil { // the show of hands before it may have changed too
		key += "/poll"
	}
	return key
}

func (c ResultChange) isRemoval() bool { return c.After == nil }

// LacksReason reports whether the secretary has yet to say why the result changed. A correction of a public
// vote that leaves the outcome and the winners needs no reason, unless it was declared again.
func (c ResultChange) LacksReason() bool {
	needsReason := c.Redeclared || c.wasSecret || (c.ChangesOutcome() && !c.OnlyRenames())
	return c.Reason == "" && needsReason && !c.IsDecisionOnSeats()
}

// IsDecisionOnSeats reports whether the result changed only because of [SeatsChanged].
func (c ResultChange) IsDecisionOnSeats() bool {
	if c.Before == nil || c.After == nil || len(c.After.EarlierSeats) <= len(c.Before.EarlierSeats) {
		return false
	}
	rule := c.After.Rule
	rule.Quota = c.After.EarlierSeats[len(c.Before.EarlierSeats)]
	return rule == c.Before.Rule && slices.Equal(c.Before.Candidates, c.After.Candidates) && !c.changesVotes()
}

// ChangesOutcome reports whether the change affects what was carried, who won or tied, or
// anyone's grade or its consequence. The corrected spelling of a name does not.
func (c ResultChange) ChangesOutcome() bool {
	was, now := c.Before, c.After
	switch {
	case was == nil || now == nil || was.State != now.State:
		return true
	case was.IsMotion():
		return was.Carried() != now.Carried()
	}
	was = was.withSpellingOf(now)
	sameNames := func(a, b []string) bool {
		return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
	}
	ratesOthers := was.RatesEveryCandidate() && !slices.Equal(Names(was.Candidates), Names(now.Candidates))
	hasSameTie := sameNames(was.TiedIn(was.Verdict), now.TiedIn(now.Verdict))
	hasSameWinners := sameNames(was.Winners(), now.Winners()) && hasSameTie
	hasSameGrades := slices.Equal(was.CandidateGrades(), now.CandidateGrades())
	return !hasSameWinners || ratesOthers || !hasSameGrades || !slices.Equal(was.findings(), now.findings())
}

// findings returns the number of each candidate's consequence, such as that they may resign, or 0 for none.
// It returns nil unless r rates every candidate.
func (r *Round) findings() (alerts []int) {
	if !r.RatesEveryCandidate() {
		return nil
	}
	detail, _ := graded.DecodeCandidateGrades(r.Verdict) // a result without grades has no findings
	for _, line := range detail.Lines {
		alerts = append(alerts, line.Alert)
	}
	return alerts
}

// ChangesRule reports whether the change affects the seats, the majority or the validity
// of ballot papers. It returns false if the result was added or removed.
func (c ResultChange) ChangesRule() bool {
	if c.Before == nil || c.After == nil {
		return false
	}
	return c.Before.Rule != c.After.Rule || c.Before.Recuse != c.After.Recuse
}

// changesVotes reports whether any number of ballot papers or votes differs.
func (c ResultChange) changesVotes() bool {
	was, now := c.Before.Verdict, c.After.Verdict
	samePapers := was.Valid == now.Valid && was.Invalid == now.Invalid && was.Blank == now.Blank
	sameTotals := reflect.DeepEqual(was.Issued, now.Issued) && reflect.DeepEqual(was.Votes, now.Votes)
	if !samePapers || !sameTotals || len(was.Names) != len(now.Names) {
		return true
	}
	for i, a := range was.Names {
		line := c.LineAfter(i)
		if line < 0 {
			return true
		}
		b := now.Names[line]
		if [...]int{a.Agree, a.Disagree, a.None, a.Base} != [...]int{b.Agree, b.Disagree, b.None, b.Base} {
			return true
		}
	}
	return false
}

// LineAfter returns the index in c.After of the candidate with index i in c.Before, or of
// the candidate who replaced them. It returns -1 if there is none.
func (c ResultChange) LineAfter(i int) int {
	if c.After == nil {
		return -1
	}
	candidate := c.Before.Candidates[i]
	if line := slices.IndexFunc(c.After.Candidates, candidate.isSameAs); line >= 0 {
		return line
	}
	return indexByID(c.After.Candidates, candidate.ID)
}

// changesResult reports whether the declared result differs in anything but spelling.
func (c ResultChange) changesResult() bool {
	if c.ChangesOutcome() || c.ChangesRule() || c.changesVotes() {
		return true
	}
	losesNote := len(c.After.CountCorrections) < len(c.Before.CountCorrections)
	return losesNote || c.Before.Verdict.Detail != c.After.Verdict.Detail
}

// withSpellingOf returns a copy of r whose candidates are spelt as they are in later.
func (r *Round) withSpellingOf(later *Round) *Round {
	if r == nil || later == nil {
		return r
	}
	spellings, names := map[string]string{}, Names(r.Candidates)
	for i, c := range r.Candidates {
		if i < len(later.Candidates) && later.Candidates[i] == c { // most are, and searching for each is slow
			continue
		}
		now := findByID(later.Candidates, c.ID)
		if now.Name == c.Name {
			continue
		}
		isRival := slices.Contains(names, now.Name)
		isRespelt := r.IsMotion() || (now.Unit == c.Unit && isSpellingCorrection(c.Name, now.Name))
		if now.ID != "" && isRespelt && !isRival {
			spellings[c.Name] = now.Name
		}
	}
	respelt := *r
	respelt.Subject = later.Subject
	respelt.replaceNames(func(s string) string { return cmp.Or(spellings[s], s) })
	return &respelt
}

// replaceNames applies spell to the name of each candidate in r and its result. It copies
// the lists that it changes.
func (r *Round) replaceNames(spell func(string) string) {
	spellAll := func(names []string) []string {
		names = slices.Clone(names)
		for i, s := range names {
			names[i] = spell(s)
		}
		return names
	}
	v := &r.Verdict
	r.Candidates, r.Declined, v.Names = slices.Clone(r.Candidates), slices.Clone(r.Declined), slices.Clone(v.Names)
	v.Elected, v.Tied = spellAll(v.Elected), spellAll(v.Tied)
	for i, c := range r.Candidates {
		r.Candidates[i].Name, v.Names[i].Name = spell(c.Name), spell(c.Name)
	}
	for i, d := range r.Declined {
		r.Declined[i].By.Name, r.Declined[i].Next.Name = spell(d.By.Name), spell(d.Next.Name)
	}
	if r.Settlement != nil {
		r.Settlement = new(*r.Settlement)
		r.Settlement.Names = spellAll(r.Settlement.Names)
	}
}

// results returns the votes that have a declared result, even a void one, and each declared
// show of hands that a poll replaced.
func (m *Meeting) results() (results []*Round) {
	for _, r := range m.Rounds {
		if r.Demand != nil && r.Demand.Hands != nil && r.Demand.Hands.State == Declared {
			results = append(results, r.Demand.Hands)
		}
		if len(r.Verdict.Names) > 0 {
			results = append(results, r)
		}
	}
	return results
}

// isSameCountAs reports whether r and other are two states of one count.
func (r *Round) isSameCountAs(other *Round) bool {
	return r.ID == other.ID && (r.Demand == nil) == (other.Demand == nil)
}

// takesPlaceOf reports whether the result r answers the same question as the removed one.
func (r *Round) takesPlaceOf(removed *Round) bool {
	switch {
	case r.ID == removed.ID:
		return r.isSameCountAs(removed)
	case !r.IsMotion() || !removed.IsMotion():
		return r.Election == removed.Election && r.Number == removed.Number
	}
	return r.Item == removed.Item && name.Equal(r.Subject, removed.Subject)
}

// completesRemoval reports whether c removed a result that r takes the place of.
func (r *Round) completesRemoval(c ResultChange) bool {
	return c.isRemoval() && r.takesPlaceOf(c.Before)
}

// ResultChangesSince compares the declared results of m with those of an earlier state.
// Only the fields Before and After are set. Results that earlier lacks are not included.
func (m *Meeting) ResultChangesSince(earlier *Meeting) (changes []ResultChange) {
	results := m.results()
	for _, was := range earlier.results() {
		if c := (ResultChange{Before: was, After: findFunc(results, was.isSameCountAs)}); c.changesResult() {
			changes = append(changes, c)
		}
	}
	return changes
}

// logResultChanges logs how the results of m differ from those of before, a state that is no
// longer modified. cause has the event's number, time and reason.
func (m *Meeting) logResultChanges(before *Meeting, cause ResultChange) {
	cause.AfterClose = before.Phase() == Ended
	log := func(was, now *Round) {
		c := cause
		c.Before, c.undidDecision = was, cause.undidDecision && now != nil
		if now != nil {
			c.After = m.snapshotForLog(now)
		}
		c.wasSecret = before.Secrets().IsConfidential(c.Vote().ID) || m.Secrets().IsConfidential(c.Vote().ID)
		m.history.resultChanges = append(slices.Clip(m.history.resultChanges), c)
	}
	for _, c := range m.ResultChangesSince(before) {
		log(c.Before, c.After)
	}
	known := before.results()
	for _, r := range m.results() {
		if slices.ContainsFunc(known, r.isSameCountAs) {
			continue
		}
		m.rememberDeclaration(r, cause.Seq)
		if !m.replaceRemovedResult(r, false) && (cause.AfterClose || m.precedesAnyClosing(r)) {
			log(nil, r)
		}
	}
}

// snapshotForLog returns a copy of the live vote r for the log of changed results.
func (m *Meeting) snapshotForLog(r *Round) *Round {
	m.history.logSharesVotes = true
	return r.snapshot()
}

// precedesAnyClosing reports whether the meeting was closed after the vote r opened, even
// if it has been reopened since.
func (m *Meeting) precedesAnyClosing(r *Round) bool {
	return slices.ContainsFunc(m.history.trail, func(s Step) bool {
		return closes(s) && r.Opened.Before(s.Event.Occurred)
	})
}

// replaceRemovedResult completes the logged removal of a result that r takes the place of,
// and reports whether there is one. If the results are the same, it drops the change.
func (m *Meeting) replaceRemovedResult(r *Round, redeclared bool) bool {
	changes := slices.Clone(m.history.resultChanges)
	i := slices.IndexFunc(changes, r.completesRemoval)
	if i < 0 {
		return false
	}
	changes[i].After, changes[i].Redeclared = m.snapshotForLog(r), redeclared
	if !changes[i].changesResult() {
		changes = slices.Delete(changes, i, i+1)
	}
	m.history.resultChanges = changes
	return true
}

// applyAndFollowResults applies s to m. If that declares a result in place of one that was
// removed, it completes the log of that change.
func (m *Meeting) applyAndFollowResults(s Step) {
	if _, redoes := s.Body.(Redone); redoes || completesResult(s) {
		defer m.followCompletedResults()
	}
	_, revises := s.Body.(Revised) // it logs its own changes
	if revises || !slices.ContainsFunc(m.history.resultChanges, ResultChange.isRemoval) {
		m.applyAndRememberWords(s)
		return
	}
	known := copyAndModifyEach(m.results(), func(*Round) {})
	m.applyAndRememberWords(s)
	for _, r := range m.results() {
		if !slices.ContainsFunc(known, r.isSameCountAs) {
			m.replaceRemovedResult(r, declaresResult(s))
		}
	}
}

// applyAndRememberWords applies s to m, and saves the words of any result that it declares.
func (m *Meeting) applyAndRememberWords(s Step) {
	s.Body.apply(m, s.Event)
	if !declaresResult(s) {
		return
	}
	if r := m.RoundOf(s.Body); r != nil && len(r.CountCorrections) == 0 {
		m.rememberDeclaration(r, s.Event.Seq)
	}
}

// followCompletedResults updates the changes that undid a decision on a declared result, such as
// the settling of a tie. It drops those after which the same decision was made again.
func (m *Meeting) followCompletedResults() {
	var changes []ResultChange
	for _, c := range m.history.resultChanges {
		if now := findFunc(m.results(), c.Vote().isSameCountAs); c.undidDecision && now != nil {
			c.After = m.snapshotForLog(now)
		}
		if c.changesResult() {
			changes = append(changes, c)
		}
	}
	m.history.resultChanges = changes
}

// completesResult reports whether s changes the winners or the grades of a declared result.
func completesResult(s Step) bool {
	switch s.Body.(type) {
	case RoundSettled, SeatDeclined, LevelsDecided:
		return true
	}
	return false
}

// declaresResult reports whether s gives a vote its result, with or without a count.
func declaresResult(s Step) bool {
	switch s.Body.(type) {
	case RoundDeclared, ResultStated, UnopposedDeclared:
		return true
	}
	return false
}

// ResultChanges returns the changes to declared results, oldest first. Names have their
// present spelling. A view from [Meeting.Public] lacks the changes to confidential votes,
// and any reason that it shares with one.
func (m *Meeting) ResultChanges() []ResultChange {
	return m.resultChangesWhere(func(ResultChange) bool { return true })
}

// resultChangesWhere is like [Meeting.ResultChanges], but returns only the changes that match.
func (m *Meeting) resultChangesWhere(matches func(ResultChange) bool) (changes []ResultChange) {
	if !slices.ContainsFunc(m.history.resultChanges, matches) {
		return nil
	}

	reasons, secrets := map[uint64]string{}, cmp.Or(m.history.withheld, &Secrets{})
	for _, b := range m.unredacted().explanations {
		reasons[b.Seq] = b.Reason
	}
	for _, c := range filter(m.history.resultChanges, secrets.isChangeConfidential) {
		if cmp.Or(reasons[c.Seq], c.Reason) != "" {
			reasons[c.Seq] = withheldText
		}
	}
	for _, c := range m.history.resultChanges {
		if !matches(c) || secrets.isChangeConfidential(c) {
			continue
		}
		present := m.Round(c.Vote().ID)
		c.Before, c.After = c.Before.withSpellingOf(present), c.After.withSpellingOf(present)
		c.Reason = cmp.Or(reasons[c.Seq], c.Reason)
		changes = append(changes, c)
	}
	return changes
}

// NetResultChanges is like [Meeting.ResultChanges], but omits successive corrections that
// together leave a result as it was. It keeps them if the outcome differed in between,
// or if the meeting declared or decided any of them.
func (m *Meeting) NetResultChanges() []ResultChange { return withoutCancelled(m.ResultChanges()) }

// NetChangesTo returns the [Meeting.NetResultChanges] that led to the present result of r.
func (m *Meeting) NetChangesTo(r *Round) []ResultChange {
	return withoutCancelled(m.resultChangesWhere(func(c ResultChange) bool { return c.Vote().ID == r.ID }))
}

// withoutCancelled returns all without the corrections that cancel each other out.
func withoutCancelled(all []ResultChange) (changes []ResultChange) {
	for _, c := range all {
		changes = withoutCancelledTail(append(changes, c))
	}
	return changes
}

// withoutCancelledTail removes the last of the changes, and the earlier corrections of the
// same result that it cancels out. It removes nothing if there are no such corrections.
func withoutCancelledTail(changes []ResultChange) []ResultChange {
	last := changes[len(changes)-1]
	isSameResult := func(c ResultChange) bool { return c.Vote().isSameCountAs(last.Vote()) }
	for i, c := range slices.Backward(changes) {
		switch net := (ResultChange{Before: c.Before, After: last.After}); {
		case !isSameResult(c):
		case c.ChangesOutcome() || c.Redeclared || c.IsDecisionOnSeats():
			return changes
		case i < len(changes)-1 && !net.changesResult():
			return slices.Concat(changes[:i], slices.DeleteFunc(changes[i:], isSameResult))
		}
	}
	return changes
}

// isChangeConfidential reports whether c concerns a confidential vote. A vote that has been
// removed is confidential if it was so at the time, or was entered again in a confidential item.
func (s Secrets) isChangeConfidential(c ResultChange) bool {
	return slices.ContainsFunc([]*Round{c.Before, c.After}, func(r *Round) bool {
		switch {
		case s.m == nil || r == nil:
			return false
		case s.m.Round(r.ID) != nil:
			return s.ids[r.ID]
		}
		isRetaken := func(x *Round) bool { return s.ids[x.ID] && name.Equal(x.Subject, r.Subject) }
		isLinked := s.ids[r.Election] || s.ids[r.Amends] || slices.ContainsFunc(s.m.Rounds, isRetaken)
		return c.wasSecret || isLinked || s.isVoteInConfidentialItem(r, r.Item)
	})
}

// An Alteration is something done after a declaration that an auditor should know of, although
// no figure changed. For changed figures, see [ResultChange].
type Alteration struct {
	Kind     AlterationKind
	Vote     ID     // empty for SigningUndone and for a decision without a vote
	Seq      uint64 // the event of AddedAfterReopening or SigningUndone, or the close before a decision changed
	Subject  string // the motion, decision, office or award; empty if it is confidential
	Was, Now string // the words or the number that changed; empty if they may be confidential
}

// An AlterationKind is the type of an [Alteration]. Programs read these values.
type AlterationKind string

// The types of alteration.
const (
	WordingAltered       AlterationKind = "wording" // of the motion, office or award, or of a result
	NameAltered          AlterationKind = "name"
	NumberPresentAltered AlterationKind = "number-present"
	PutInOwnWords        AlterationKind = "own-words"
	LeftOutOfMinutes     AlterationKind = "left-out"
	MadeConfidential     AlterationKind = "made-confidential"
	AddedAfterReopening  AlterationKind = "added-after-reopening"
	SigningUndone        AlterationKind = "signing-undone"
	DecisionReworded     AlterationKind = "decision-reworded" // a decision without a vote, after the close
	DecisionRemoved      AlterationKind = "decision-removed"  // likewise
)

// Alterations returns the alterations of each result in the order of the votes, then those of the
// decisions without a vote, and then each signing that was undone. Unlike the minutes, they quote
// a public motion's earlier words.
func (m *Meeting) Alterations() (all []Alteration) {
	m = m.unredacted()
	secrets := m.Secrets()
	wasPublic := m.declaredInPublic(filter(m.Rounds, func(r *Round) bool { return secrets.IsConfidential(r.ID) }))
	for _, r := range m.Rounds {
		found := m.alterationsOf(r)
		if wasPublic[r.ID] {
			found = append(found, Alteration{Kind: MadeConfidential})
		}
		for _, a := range found {
			a.Vote, a.Subject = r.ID, r.Subject
			if secrets.IsConfidential(r.ID) {
				a = Alteration{Kind: a.Kind, Vote: r.ID, Seq: a.Seq}
			}
			all = append(all, a)
		}
	}
	all = append(all, m.alterationsOfTypedDecisions(secrets)...)
	for _, s := range filter(m.history.trail, m.undoesSigning) {
		all = append(all, Alteration{Kind: SigningUndone, Seq: s.Event.Seq})
	}
	return slices.Compact(all)
}

// alterationsOf returns the alterations of the result of r, apart from its confidentiality.
func (m *Meeting) alterationsOf(r *Round) (found []Alteration) {
	first, isDeclared := m.declarationOf(r)
	if !isDeclared {
		return nil
	}

	addIf := func(applies bool, a Alteration) {
		if applies {
			found = append(found, a)
		}
	}
	addIf(m.followsReopening(first.seq), Alteration{Kind: AddedAfterReopening, Seq: first.seq})

	for _, c := range m.Rewordings(r) {
		addIf(c.IsName, Alteration{Kind: NameAltered, Was: c.Was, Now: c.Now})
		addIf(!c.IsName, Alteration{Kind: WordingAltered, Was: c.Was, Now: c.Now})
	}
	ownWords := Alteration{Kind: WordingAltered, Was: first.ownWords, Now: r.OwnWords()}
	if ownWords.Was != ownWords.Now {
		if m.wasEverConfidential(r) {
			ownWords.Was = ""
		}
		found = append(found, ownWords)
	}

	addIf(first.present != r.Present && !r.Uncounted(),
		Alteration{Kind: NumberPresentAltered, Was: strconv.Itoa(first.present), Now: strconv.Itoa(r.Present)})

	for _, key := range m.PassagesOn(r) {
		w := m.Wording(key)
		addIf(w.Omit, Alteration{Kind: LeftOutOfMinutes})
		addIf(!w.Omit && len(w.Lines) > 0, Alteration{Kind: PutInOwnWords})
	}
	return found
}

// alterationsOfTypedDecisions compares each decision without a vote with its words at the first
// close that it had.
func (m *Meeting) alterationsOfTypedDecisions(secrets Secrets) (found []Alteration) {
	compared := map[ID]bool{}
	for _, closing := range filter(m.history.trail, closes) {
		seq := closing.Event.Seq
		if !m.wasClosedBy(seq) || !m.mayChangeDecisionsAfter(seq) { // the former skips a rehearsal
			continue
		}
		then := m.AsOf(seq)
		earlierSecrets := then.Secrets()
		for _, d := range then.Decisions {
			was, now := then.Fact(DecisionKey(d.ID)).Text, m.Fact(DecisionKey(d.ID)).Text
			if was == "" || compared[d.ID] {
				continue
			}
			compared[d.ID] = true
			a := Alteration{Kind: DecisionReworded, Seq: seq, Subject: now, Was: was, Now: now}
			if now == "" {
				a = Alteration{Kind: DecisionRemoved, Seq: seq, Subject: was}
			}
			if secrets.IsConfidential(d.ID) || earlierSecrets.IsConfidential(d.ID) {
				a = Alteration{Kind: a.Kind, Seq: seq}
			}
			if was != now {
				found = append(found, a)
			}
		}
	}
	return found
}

// mayChangeDecisionsAfter reports whether an event after the one numbered seq may have changed a
// decision without a vote. It saves replaying most meetings.
func (m *Meeting) mayChangeDecisionsAfter(seq uint64) bool {
	editsDecision := func(c factChange) bool { return c.seq > seq && c.key.DecisionID() != "" }
	changesDecision := func(s Step) bool {
		switch s.Body.(type) {
		case DecisionChanged, DecisionStruck, Revised, Undone, UndoneAlone, Retracted:
			return true
		}
		return false
	}
	return slices.ContainsFunc(m.history.facts.changes, editsDecision) ||
		slices.ContainsFunc(m.history.trail[seq:], changesDecision)
}

// PassagesOn returns the keys of the passages in which the minutes may report the vote r.
func (m *Meeting) PassagesOn(r *Round) []EntryKey {
	keys := []EntryKey{MotionKey(r.ID), VoteKey(r.ID)}
	if m.SectionOf(BallotKey(r.ID)) != "" {
		keys = append(keys, BallotKey(r.ID))
	}
	for _, d := range m.Decisions {
		if d.Round == r.ID {
			keys = append(keys, DecisionListEntryKey(d.ID))
		}
	}
	return keys
}

// declaredInPublic reports, for each of the votes, whether it was public when it was first declared.
func (m *Meeting) declaredInPublic(votes []*Round) map[ID]bool {
	declaredBy, wasPublic := map[uint64][]ID{}, map[ID]bool{}
	for _, r := range votes {
		if first, found := m.declarationOf(r); found {
			declaredBy[first.seq] = append(declaredBy[first.seq], r.ID)
		}
	}

	for then := range m.StatesAfter(maps.Keys(declaredBy)) {
		for _, id := range declaredBy[then.Head().Seq] {
			wasPublic[id] = then.Round(id) != nil && !then.Secrets().IsConfidential(id)
		}
	}
	return wasPublic
}

// followsReopening reports whether the event numbered seq was recorded while the meeting was open
// again after a closing.
func (m *Meeting) followsReopening(seq uint64) bool {
	isStillClosed := slices.ContainsFunc(m.history.done[:indexOfSeq(m.history.done, seq)], closes)
	return !isStillClosed && m.wasClosedBy(seq)
}

// undoesSigning reports whether s undoes the signing of the minutes.
func (m *Meeting) undoesSigning(s Step) bool {
	switch b := s.Body.(type) {
	case Undone:
		return signs(m.history.trail[b.Seq-1])
	case UndoneAlone:
		return signs(m.history.trail[b.Seq-1])
	}
	return false
}

// The code below compares the words of a result with those of its first declaration. Replay derives
// them, so it does not matter which event changed them.

// A Rewording is a difference between the words of a result and those that were first declared.
type Rewording struct {
	Was    string // empty if it may be confidential
	Now    string
	IsName bool // it is a winner's name, and not the motion, office or award

	// IsSpelling is true if only case, accents or punctuation differ. A name may also have
	// had a typing error, or an office after it. A motion may not, because one letter turns "now" into "not".
	IsSpelling bool
}

// A declaration holds a result's words as they were first declared.
type declaration struct {
	vote       ID
	seq        uint64 // the event that gave the vote its result
	subject    string
	ownWords   string // see Round.OwnWords
	official   string // see Meeting.officialName
	candidates []Candidate
	present    int
	amendments int
}

// rememberDeclaration saves the words of r, which gets its result from the event numbered seq. If
// r replaces a removed result, it keeps that result's words, unless it has been amended since.
func (m *Meeting) rememberDeclaration(r *Round, seq uint64) {
	d := declaration{
		vote: r.ID, seq: seq, subject: r.Subject, ownWords: r.OwnWords(), official: m.officialName(r),
		candidates: slices.Clone(r.Candidates), present: r.Present, amendments: len(m.AmendmentsTo(r)),
	}
	if removal := findFunc(m.history.resultChanges, r.completesRemoval); removal.Before != nil {
		if first, found := m.declarationOf(removal.Before); found && first.amendments >= d.amendments {
			d = first
			d.vote = r.ID
		}
	}
	m.history.declarations = append(slices.Clip(m.history.declarations), d)
}

// declarationOf returns the first declaration of the result of r, and reports whether it has one.
func (m *Meeting) declarationOf(r *Round) (_ declaration, found bool) {
	for _, d := range slices.Backward(m.history.declarations) {
		if d.vote == r.ID {
			return d, len(r.Verdict.Names) > 0
		}
	}
	return declaration{}, false
}

// officialName returns the name that documents give to the election or award of r. It returns ""
// for a motion.
func (m *Meeting) officialName(r *Round) string {
	if e := m.Election(r.Election); e != nil {
		return e.OnPaper()
	}
	return ""
}

// Rewordings returns how the motion, office or award of r, and the names of those who won, tied
// or were graded, differ from the first declaration. It returns nil if r has no result.
func (m *Meeting) Rewordings(r *Round) (changes []Rewording) {
	first, found := m.declarationOf(r)
	if !found {
		return nil
	}
	add := func(was, now string, isName bool) {
		if was == now {
			return
		}
		isTypo := (isName && isRespeltName(was, now)) || m.respellsProposal(r, was, now)
		c := Rewording{was, now, isName, isTypo || hasSameWords(was, now)}
		if m.wasEverConfidential(r) {
			c.Was = ""
		}
		changes = append(changes, c)
	}
	add(first.subject, r.Subject, false)
	if r.IsMotion() {
		return changes
	}
	add(first.official, m.officialName(r), false)
	named := append(r.Winners(), r.Verdict.Tied...)
	for _, was := range first.candidates {
		if now, found := r.sameCandidate(was); found && (r.RatesEveryCandidate() || slices.Contains(named, now.Name)) {
			add(was.Name, now.Name, true)
		}
	}
	return slices.Compact(changes)
}

// isRespeltName reports whether a name has only lost a typing error or an office. A name that
// is logged as a [ResultChange], as isSpellingCorrection decides, always gets its note.
func isRespeltName(was, now string) bool {
	return (name.IsRespelling(was, now) || dropsOffice(was, now)) && isSpellingCorrection(was, now)
}

// respellsProposal reports whether r is a motion in the program's words that elects officers, and
// its text now differs from was only in the spelling of their names.
func (m *Meeting) respellsProposal(r *Round, was, now string) bool {
	isSame := func(old, part string) bool {
		return old == part || slices.ContainsFunc(m.Officers, func(o Officer) bool {
			before, after, isNamed := strings.Cut(part, o.Person.Name)
			spelt, startsAlike := strings.CutPrefix(old, before)
			spelt, endsAlike := strings.CutSuffix(spelt, after)
			return isNamed && startsAlike && endsAlike && isRespeltName(spelt, o.Person.Name)
		})
	}
	_, _, isProposal := m.CutProposal(r)
	return isProposal && slices.EqualFunc(strings.Split(was, ";"), strings.Split(now, ";"), isSame)
}

// sameCandidate returns the candidate of r who is the same person as c, whatever their name.
func (r *Round) sameCandidate(c Candidate) (_ Candidate, found bool) {
	same := findByID(r.Candidates, c.ID)
	return same, same.ID != "" && same.Unit == c.Unit
}

// figurePattern matches a figure with its sign and separators, or a symbol such as £.
var figurePattern = lazy.Regexp(`-?\d+(?:[.,:/]\d+)*|[%\pS]`)

// hasSameWords reports whether two texts differ only in case, accents and punctuation. The signs
// and separators of figures are not punctuation.
func hasSameWords(a, b string) bool {
	figures := func(s string) []string { return figurePattern().FindAllString(s, -1) }
	joined := func(s string) string { return name.Search(strings.NewReplacer("-", "", ".", "").Replace(s)) }
	return (name.Search(a) == name.Search(b) || joined(a) == joined(b)) && slices.Equal(figures(a), figures(b))
}

// wasEverConfidential reports whether the vote r is confidential, or was taken under an agenda
// item that once was.
func (m *Meeting) wasEverConfidential(r *Round) bool {
	m = m.unredacted()
	item := cmp.Or(m.Round(r.ID), r).Item
	return m.Secrets().IsConfidential(r.ID) || slices.ContainsFunc(m.history.trail, func(s Step) bool {
		b, ok := s.Body.(ConfidentialitySet)
		return ok && m.Item(b.Item) != nil && indexByID(m.ItemWithSubItems(m.Item(b.Item)), item) >= 0
	})
}

// OnlyRenames reports whether the outcome differs only in the names of the same candidates.
func (c ResultChange) OnlyRenames() bool {
	if c.Before == nil || c.After == nil || !c.ChangesOutcome() {
		return false
	}
	renamed := *c.Before
	renamed.replaceNames(func(old string) string {
		was := findFunc(c.Before.Candidates, func(x Candidate) bool { return x.Name == old })
		if now, found := c.After.sameCandidate(was); found && !slices.Contains(Names(c.Before.Candidates), now.Name) {
			return now.Name
		}
		return old
	})
	return !ResultChange{Before: &renamed, After: c.After}.ChangesOutcome()
}

// KeepsResult reports whether c changes nothing but the names of the same candidates.
func (c ResultChange) KeepsResult() bool {
	return c.OnlyRenames() && !c.ChangesRule() && !c.changesVotes()
}
