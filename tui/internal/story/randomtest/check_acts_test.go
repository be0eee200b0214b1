package randomtest

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lang"
)

// An attribution is a wording that says something about people.
type attribution struct {
	name string
	// The first group of the wording has the people. It may have a second group,
	// with another person or a marker.
	wording wording
	isTrue  func(*session, statement) bool
}

// A statement is what one passage says about one person.
type statement struct {
	who, other string
	passage    string
}

// did returns a function for attribution.isTrue that looks for an act with the
// deed d. If the passage names a motion, the act must concern it.
func did(d deed) func(*session, statement) bool {
	return func(s *session, st statement) bool {
		named := motionsIn(st.passage, s.votes)
		return slices.ContainsFunc(s.acts, func(a act) bool {
			isSubject := func(v *vote) bool { return v.subject == a.what }
			isOtherVote := len(named) > 0 && slices.ContainsFunc(s.votes, isSubject) && find(named, isSubject) == nil
			sameObject := st.other == "" || a.what == st.other
			return a.deed == d && a.who == st.who && sameObject && !isOtherVote
		})
	}
}

// wasDoneBy is like did, for a wording that names the doer second.
func wasDoneBy(d deed) func(*session, statement) bool {
	return func(s *session, st statement) bool { return slices.Contains(s.acts, act{d, st.other, st.who}) }
}

var winnerWording = newWording(
	`(?:[Bb]ầu # |(?:Bầu|[^ể] bầu) [^:.]* (?:gồm|được) # |Đề nghị tặng |[Tt]rúng cử )[^:.]*: (@@)`,
	`(@@) (?:was|were) elected`)

var attributions = []attribution{
	{"mover", newWording(`Người đề xuất: (@)`, `Proposed by (@)`), did(moved)},
	{"seconder", newWording(`người tán thành: (@)`, `[Ss]econded by (@)`), did(seconded)},
	{"nominator", newWording(`(@) \(đề cử: (@)\)`, `(@) \(nominated by (@)\)`), wasDoneBy(nominated)},
	{
		"volunteer", newWording(`(@) \(tự (?:ứng cử|đăng ký)\)`, `(@) \(self-nominated\)`),
		func(s *session, st statement) bool { return slices.Contains(s.acts, act{nominated, st.who, st.who}) },
	},
	{
		"arrival", newWording(`(@) \(đến lúc|khi (@) đến|(@)\t.*Đến lúc`, `(@) \(arrived at|when (@) arrived`),
		did(arrived),
	},
	{
		"departure", newWording(`(@) \(?ra về|(@)\t.*Ra về`, `(@) \(left at|when (@) left|(@@) had left\.`),
		did(left),
	},
	{
		"absence", newWording(`^(?:Vắng[^:]*|Chưa đến): (@@)`, `^Absent: (@@)`),
		func(s *session, st statement) bool { return !s.memberNamed(st.who).came || did(arrived)(s, st) },
	},
	{
		"attendance", newWording(`(?:Có mặt #/#[^:]*|Tham dự có[^:]*): (@@)`, `^Present \([^)]*\): (@@)`),
		func(s *session, st statement) bool { return s.memberNamed(st.who).came },
	},
	{
		"interest",
		newWording(`(@) báo cáo có lợi ích|Không tính (@@) do`, `(@) declared an interest|(@) \(interest declared`),
		did(declared),
	},
	{"speech", newWording(`(@) phát biểu(?:: (zq\w+))?`, `(@) (?:spoke|said)(?:: (zq\w+))?`), did(spoke)},
	{"proxy", newWording(`(@) \(ủy quyền cho (@)`, `(@) \((@)[;)]`), did(gaveProxy)},
	{"vote for", newWording(`Đồng ý: (@@)|\t(@)\tĐồng ý`, `For: (@@)`), did(votedFor)},
	{"vote against", newWording(`Không đồng ý: (@@)|\t(@)\tKhông đồng ý`, `Against: (@@)`), did(votedNo)},
	{"abstention", newWording(`Không ý kiến: (@@)|\t(@)\tKhông ý kiến`, `Abstained: (@@)`), did(abstained)},
	{"winner", winnerWording, did(won)},
	{
		"level", newWording(`Mức (?P<level>Gold|Silver|Bronze): (@@)`, `(?P<level>Gold|Silver|Bronze): (@@)`),
		(*session).hasLevel,
	},
}

// hasLevel reports whether a graded vote has left a person with a level. The
// statement gives the level as the other.
func (s *session) hasLevel(st statement) bool {
	return slices.ContainsFunc(s.votes, func(v *vote) bool {
		i := slices.Index(v.names, st.who)
		return v.levels != nil && i >= 0 && v.levels[i] == slices.Index(levelNames, st.other)+1
	})
}

// abbreviate replaces the name of each member with @ and a digit, so that the
// wordings stay short and fast.
func (s *session) abbreviate(content string) string {
	for i, m := range s.members {
		content = strings.ReplaceAll(content, m.name, "@"+string(rune('a'+i)))
	}
	return content
}

var (
	abbreviationPattern = regexp.MustCompile(`@\w`)
	annotationPattern   = regexp.MustCompile(` \([^)]*\)`)
)

// namesIn returns the names in an abbreviated list, without those in brackets.
func (s *session) namesIn(list string) (names []string) {
	for _, short := range abbreviationPattern.FindAllString(annotationPattern.ReplaceAllString(list, ""), -1) {
		names = append(names, s.members[short[1]-'a'].name)
	}
	return names
}

// checkAttributions checks everything that the documents say about a member.
func (s *session) checkAttributions() {
	seen := map[string]bool{}
	for _, d := range s.documents {
		for passage := range strings.Lines(d.text) {
			if short := s.abbreviate(passage); !seen[passage] && short != passage && d.kind != "JSON" {
				s.checkPassage(d, passage, short)
			}
			seen[passage] = true
		}
	}
}

func (s *session) checkPassage(d parsedDocument, passage, abbreviated string) {
	for _, a := range attributions {
		for _, groups := range a.wording.findAll(s.plan.lang, abbreviated) {
			s.cover(a.name + " in " + s.plan.lang.String())
			if !strings.HasPrefix(groups[0], "@") {
				slices.Reverse(groups)
			}
			st := statement{passage: passage}
			if len(groups) > 1 {
				st.other = append(s.namesIn(groups[1]), groups[1])[0]
			}
			for _, st.who = range s.namesIn(groups[0]) {
				s.expect(a.isTrue(s, st), trueActs, "%s has a false "+a.name+" of %s: %s", d.kind, st.who, passage)
			}
		}
	}
}

// checkOrderOfActs checks the order of both forms of the minutes.
func (s *session) checkOrderOfActs() {
	for _, d := range s.documents {
		if d.kind == "minutes" || d.kind == "full-record" {
			s.checkOrderOfTexts(d)
			s.checkNominationLists(d)
		}
	}
}

// checkOrderOfTexts checks that d reports the motions in the order in which they
// were put, and has every motion and note under its own agenda item.
func (s *session) checkOrderOfTexts(d parsedDocument) {
	var motions []string
	for _, v := range s.votes {
		if word := markerPattern.FindString(v.subject); word != "" && !s.isConfidential(v) && !v.void {
			motions = append(motions, word)
		}
	}
	item, seen := -1, map[*marker]bool{}
	for passage := range strings.Lines(d.text) {
		if at := slices.IndexFunc(s.plan.items, func(it meeting.NewItem) bool {
			return strings.HasSuffix(passage, ". "+it.Name+"\n")
		}); at > item && strings.HasPrefix(passage, strconv.Itoa(at+1)) {
			item = at
		}
		for _, m := range s.markersIn(passage) {
			isMotion := slices.Contains(motions, m.word)
			s.expect(seen[m] || (!m.saved && !isMotion) || m.item == item, trueActs,
				"%s has %s under item %d instead of %d", d.kind, m.word, item+1, m.item+1)
			seen[m] = true
			if len(motions) > 0 && motions[0] == m.word {
				motions = motions[1:]
			}
		}
	}
	s.expect(len(motions) == 0, trueActs, "%s lacks the motions %v, or has them out of order", d.kind, motions)
}

var nominationWording = newWording(`^Danh sách giới thiệu để ([^:]*): (@@)`, `^Nominations for ([^:]*): (@@)`)

// checkNominationLists checks that the first list of nominees for an election has
// only those from before its first round, in the order of their nominations.
func (s *session) checkNominationLists(d parsedDocument) {
	listed := map[*election]bool{}
	for passage := range strings.Lines(s.abbreviate(d.text)) {
		for _, groups := range nominationWording.findAll(s.plan.lang, passage) {
			e := find(s.elections, func(e *election) bool { return strings.Contains(groups[0], e.name) })
			if e == nil || listed[e] {
				continue
			}
			listed[e] = true
			rest := filter(e.nominees, func(n *nominee) bool { return n.round == 0 })
			for _, name := range s.namesIn(groups[1]) {
				at := slices.IndexFunc(rest, func(n *nominee) bool { return n.name == name })
				s.expect(at >= 0, trueActs, "%s lists the nominee %s for %s too early", d.kind, name, e.name)
				rest = rest[at+1:]
			}
		}
	}
}

// checkConclusions checks that the list of decisions has each motion that stands
// carried and the final winners of each election, and no others.
func (s *session) checkConclusions() {
	var passages []string
	for _, d := range filter(s.documents, func(d parsedDocument) bool { return d.kind == "conclusions" }) {
		passages = append(passages, strings.Split(d.text, "\n")...)
	}
	for _, v := range filter(s.votes, func(v *vote) bool { return !v.void && !s.isConfidential(v) }) {
		about := strings.Join(filter(passages, func(p string) bool { return mentions(p, v) }), " ")
		switch {
		case v.amends != nil: // only the amended motion is a decision
		case markerPattern.MatchString(v.subject):
			carried := about != "" && !strings.Contains(about, lang.Text{"Không thông qua", "Lost."}[s.plan.lang])
			s.expect(carried == (v.result.lines[0].passes && !v.reversed), trueActs,
				"the conclusions are wrong about the motion %q: %q", v.subject, about)
		case v.election != nil && v.levels == nil:
			s.checkWinnersNamed(v.election, about)
		}
	}
}

// checkWinnersNamed checks that a decision on e names its winners, and calls nobody
// else a winner.
func (s *session) checkWinnersNamed(e *election, decision string) {
	var named []string
	for _, groups := range winnerWording.findAll(s.plan.lang, s.abbreviate(decision)) {
		named = append(named, s.namesIn(groups[0])...)
	}
	s.expect(haveSameNames(named, e.winners), trueActs,
		"the conclusions do not give %q as the winners of %s: %s", e.winners, e.name, decision)
}

func haveSameNames(a, b []string) bool {
	return slices.Equal(slices.Sorted(slices.Values(a)), slices.Sorted(slices.Values(b)))
}
