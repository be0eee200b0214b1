package walktest_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/name"
	"thuky/meeting/paper"
	"thuky/meeting/tally"
	"thuky/tui/internal/ledger/revise"
	"thuky/tui/internal/story"
)

// A meetingSize says how large a generated meeting is. The number of items also decides those of the
// motions and actions. Every fifth slip is put right by a correction, and the others by an undo.
type meetingSize struct{ members, candidates, items, words, slips int }

var (
	usualSize    = meetingSize{members: 15, candidates: 4, items: 8, words: 1000, slips: 5}
	congressSize = meetingSize{members: 500, candidates: 60, items: 30, words: 20000, slips: 30}
)

// grown returns s with four times as many of each of the named parts, which are separated by commas.
func (s meetingSize) grown(tb testing.TB, parts string) meetingSize {
	counts := map[string]*int{
		"members": &s.members, "candidates": &s.candidates, "items": &s.items, "words": &s.words, "slips": &s.slips,
	}
	for part := range strings.SplitSeq(parts, ",") {
		if counts[part] == nil {
			tb.Fatalf("a meeting has no %q", part)
		}
		*counts[part] *= 4
	}
	return s
}

// corrections returns the number of slips that are not undone.
func (s meetingSize) corrections() int { return s.slips / 5 }

// seats returns the number of candidates who can win.
func (s meetingSize) seats() int { return s.candidates * 3 / 4 }

// A vocabulary has the parts of generated names and sentences. Each field lists alternatives, divided by "|".
type vocabulary struct {
	nameParts [3]string
	words     string
	openings  string // each takes a person's name

	commonWord string // one of words
	term       string // the program's word for the meeting

	decisionLabel, actionLabel string
}

var vocabularies = map[lang.Lang]vocabulary{
	lang.English: {
		nameParts: [3]string{
			"Alma|Boris|Cleo|Dara|Emil|Freya|Gus|Hattie|Ivo|Juno|Kit|Lorna|Milo|Nell|Otto|Petra|Rufus|Sadie|Theo|Una",
			"|||Ann|Lee|Jo",
			"Reed|Quill|Vane|Moss|Frost|Thistle|Larch|Wren|Pebble|Marsh|Finch|Gorse|Heath|Sedge|Rook|Tarn|Birch|Fallow",
		},
		words: "the|the|of|and|to|for|in|with|that|should|was|had been|would not|branch|budget|subscriptions|training|" +
			"volunteers|the annual report|repairs|insurance|last year|grant|review|delayed|approved|regional|members|" +
			"hall|newsletter|£1,250|12 per cent|by 30 June|on Tuesday|accounts,|survey|lease|safety|treasurerr|proposal",
		openings: "%s said that|%s asked whether|In reply, %s noted|According to %s,|The report by %s covered",

		commonWord: "budget", term: "meeting", decisionLabel: "Decision: ", actionLabel: "Action: ",
	},
	lang.Vietnamese: {
		nameParts: [3]string{
			"Nguyễn|Trần|Lê|Phạm|Huỳnh|Võ|Phan|Trương|Đinh|Lâm|Tô|Lương",
			"Văn|Thị|Gia|Bảo|Kim|Hoài|Đình|Mỹ",
			"Mẫu|Mây|Suối|Trúc|Sen|Đào|Tùng|Bách|Khuê|Nguyệt|Cúc|Lộc|Thuận|Diệp|Quế|Vân",
		},
		words: "và|của|những|cho|tại|đã|sẽ|chưa|cần|được|chi hội|hội phí|tập huấn|ngân sách|làng nghề|sửa chữa|" +
			"hội viên|nhiệm kỳ|thống nhất|rà soát|khen thưởng|vốn vay|thị trường,|sản phẩm|an toàn|quy chế|bổ sung|" +
			"25 triệu đồng|12%|trước ngày 30/6|quý II|khó khăn|giải pháp|nguyên liệu|truyền thông|sử lý|đề xuất",
		openings: "Đồng chí %s cho rằng|Ông %s hỏi về|Bà %s đề nghị|Theo đại biểu %s,|Tham luận của %s nêu",

		commonWord: "hội viên", term: "Hội nghị", decisionLabel: "Kết luận: ", actionLabel: "Giao việc: ",
	},
}

// A preparedMeeting is a record from which the program can start many times.
type preparedMeeting struct {
	backend *story.Backend
	clock   story.Clock
	meeting *meeting.Meeting
	source  *generator
}

// A generator records a meeting with seeded names and text.
type generator struct {
	vocabulary
	tb      testing.TB
	size    meetingSize
	random  *rand.Rand
	setup   meeting.Setup
	backend *story.Backend
	clock   story.Clock
}

// meetingStates names the states of a generated meeting, in order. In "mirrored", a projector mirrors
// the count. In "home", the program opens on the start screen.
var meetingStates = []string{"planned", "running", "counting", "mirrored", "closed", "signed", "home"}

// prepareMeetings returns a meeting in each of meetingStates. It has a roll call, debates with
// motions and actions, a confidential item, an election by ballot papers, undos,
// corrections and reworded results.
func prepareMeetings(tb testing.TB, l lang.Lang, size meetingSize) map[string]preparedMeeting {
	g := &generator{
		vocabulary: vocabularies[l], tb: tb, size: size, random: rand.New(rand.NewPCG(1, 2)),
		backend: story.NewBackend(),
	}
	for _, kind := range paper.Kinds() { // the real backend exports them all
		if offered, _ := g.backend.Papers(); !slices.Contains(offered, kind.Name) {
			g.backend.ExtraDocuments = append(g.backend.ExtraDocuments, kind.Name)
		}
	}

	prepared := map[string]preparedMeeting{}
	advance := map[string]func(){
		"planned": func() { g.plan(l) }, "running": g.debate, "counting": g.count, "closed": g.close, "signed": g.sign,
	}
	for _, state := range meetingStates {
		if record := advance[state]; record != nil {
			record()
		}
		prepared[state] = preparedMeeting{g.backend.Clone(), g.clock, g.replay(), g}
	}
	prepared["mirrored"].backend.Settings["one-screen"] = []byte("on")
	return prepared
}

func (g *generator) record(bodies ...meeting.Body) {
	g.backend.Record(g.tb, story.MeetingID, &g.clock, bodies...)
}

func (g *generator) oneOf(alternatives string) string {
	all := strings.Split(alternatives, "|")
	return all[g.random.IntN(len(all))]
}

// phrase returns at least n random words.
func (g *generator) phrase(n int) string {
	var words []string
	for len(words) < n {
		words = append(words, strings.Fields(g.oneOf(g.words))...)
	}
	return strings.TrimSuffix(strings.Join(words, " "), ",")
}

func (g *generator) anyMember() meeting.NewUnit { return g.setup.Units[g.random.IntN(g.size.members)] }

// commonName returns the first word of the first member's name, which dozens share in a congress.
func (g *generator) commonName() string { return strings.Fields(g.setup.Units[0].Name)[0] }

// otherCommonName returns another first word of names. Putting it in place of commonName gives many
// members the name of another.
func (g *generator) otherCommonName() string {
	all := strings.Split(g.nameParts[0], "|")
	return all[(slices.Index(all, g.commonName())+1)%len(all)]
}

// membersWithCommonName returns the full names that start with commonName.
func (g *generator) membersWithCommonName() (names []string) {
	for _, member := range g.setup.Units {
		if strings.HasPrefix(member.Name, g.commonName()+" ") {
			names = append(names, member.Name)
		}
	}
	return names
}

// plan creates the meeting. Its last three items are the nominations, the ballot and the closing.
func (g *generator) plan(l lang.Lang) {
	conference := story.Conference(0).Setup
	g.setup = conference
	if l == lang.English {
		created, _ := standardMeeting("annual", 0)[0].(meeting.Created)
		g.setup = meeting.Setup{Info: created.Info}
	}
	g.setup.Info.Settings.Persons = true

	for i := range g.size.items {
		g.setup.Items = append(g.setup.Items[:i:i], meeting.NewItem{
			ID: story.ItemID(i), Name: name.Capitalise(g.phrase(6)), Type: meeting.Discussion, Minutes: 10,
		})
	}
	last := g.setup.Items[g.size.items-3:]
	g.setup.Items[0].Type = meeting.RollCall
	last[0].Type, last[1].Type, last[2].Type = meeting.Nomination, meeting.Balloting, meeting.Closing

	election := conference.Elections[0]
	election.Name = lang.Text{lang.English: "Council", lang.Vietnamese: "Ban Chấp hành"}[l]
	election.Rule.Quota, election.Rule.Marks = g.size.seats(), g.size.seats()
	g.setup.Elections = []meeting.NewElection{election}

	g.addPeople()
	for i := 1; i < g.size.items-3; i += 2 {
		g.setup.Items[i].Who = g.anyMember().Name
	}
	g.record(meeting.NewMeetingEvents(g.setup, meeting.ConciseMinutes)...)
}

func (g *generator) addPeople() {
	isTaken := map[string]bool{}
	for len(g.setup.Units) < g.size.members {
		middle := g.oneOf(g.nameParts[1])
		if len(g.setup.Units) >= congressSize.members { // a larger meeting needs more names
			middle = g.oneOf(g.nameParts[2])
		}

		parts := g.oneOf(g.nameParts[0]) + " " + middle + " " + g.oneOf(g.nameParts[2])
		fullName := strings.Join(strings.Fields(parts), " ")
		if !isTaken[fullName] {
			isTaken[fullName] = true
			g.setup.Units = append(g.setup.Units, meeting.NewUnit{ID: story.MemberID(len(isTaken)), Name: fullName})
		}
	}

	g.setup.Officers = []meeting.Officer{
		{ID: "o1", Role: meeting.Chair, Person: meeting.Person{Name: g.setup.Units[0].Name}},
		{ID: "o2", Role: meeting.HeadTeller, Person: meeting.Person{Name: g.setup.Units[g.size.members-1].Name}},
	}
}

// debate takes the roll, and writes all the text. Each motion is voted on while another member is out of
// the room. The last debate is left running.
func (g *generator) debate() {
	bodies := []meeting.Body{meeting.ItemBegun{Item: story.ItemID(0)}}
	for arrivals := range slices.Chunk(g.setup.Units, 5) {
		marked := meeting.UnitsMarked{Status: meeting.Present}
		for _, member := range arrivals {
			marked.Units = append(marked.Units, member.ID)
		}
		bodies = append(bodies, marked)
	}

	debates := g.setup.Items[1 : g.size.items-3]
	for i, item := range debates {
		action := meeting.NewAction{
			ID: "a" + item.ID, Text: name.Capitalise(g.phrase(10)), Owner: g.anyMember().Name, Due: "2021-06-30",
		}
		bodies = append(bodies, meeting.ItemBegun{Item: item.ID})
		bodies = append(bodies, g.minutesOf(item.ID, g.size.words/len(debates))...)
		bodies = append(bodies, meeting.ActionGiven{NewAction: action})
		if i == 1 {
			bodies = append(bodies, meeting.ConfidentialitySet{Item: item.ID, Confidential: true})
		}
		if i%3 == 1 {
			question := name.Capitalise(g.phrase(8))
			if i+3 >= len(debates) { // the last motion
				question += " " + strings.Join(g.membersWithCommonName(), ", ")
			}
			away := []meeting.ID{g.anyMember().ID}
			bodies = append(bodies, meeting.UnitsMarked{Units: away, Status: meeting.Left})
			g.record(append(bodies, g.motion("m"+item.ID, question, g.size.members-len(away))...)...)
			g.declare("m" + item.ID)
			bodies = []meeting.Body{meeting.UnitsMarked{Units: away, Status: meeting.Present}}
		}
	}
	g.record(bodies...)
	g.correctNames()
	g.rewordResults()
}

// rewordResults adds a sentence to the generated report of each motion, one edit at a time.
func (g *generator) rewordResults() {
	var edits []meeting.Body
	for _, s := range paper.MinutesSections(g.replay()) {
		for _, e := range s.Entries {
			if e.IsResult && len(e.GeneratedLines) > 0 {
				own := meeting.EntryEdit{Key: e.Key}
				own.Lines, own.Was = append(slices.Clone(e.GeneratedLines), g.paragraph()), e.GeneratedLines
				edits = append(edits, meeting.MinutesEdited{Entries: []meeting.EntryEdit{own}})
			}
		}
	}
	g.record(edits...)
}

// minutesOf returns the edits that type at least the given number of words under item, one passage at
// a time. The last two passages are a decision and an action.
func (g *generator) minutesOf(item meeting.ID, words int) (edits []meeting.Body) {
	order := meeting.SectionOrder{Section: meeting.ItemSection(item)}
	add := func(key func(meeting.ID) meeting.EntryKey, fact meeting.Fact, lines ...string) {
		id := meeting.ID(fmt.Sprint(item, "t", len(order.Keys)))
		entry := meeting.EntryEdit{Key: key(id), Lines: lines, Fact: fact}
		order.Keys = append(slices.Clip(order.Keys), entry.Key)
		edits = append(edits, meeting.MinutesEdited{
			Entries: []meeting.EntryEdit{entry}, Orders: []meeting.SectionOrder{order},
		})
	}

	for words > 0 {
		lines := make([]string, 1+g.random.IntN(4))
		for i := range lines {
			lines[i] = g.paragraph()
			words -= len(strings.Fields(lines[i]))
		}
		add(meeting.TypedTextKey, meeting.Fact{}, lines...)
	}

	decision, action := name.Capitalise(g.phrase(10)), name.Capitalise(g.phrase(10))
	add(meeting.DecisionKey, meeting.Fact{Text: decision}, g.decisionLabel+decision)
	add(meeting.ActionKey, meeting.Fact{Text: action, Owner: g.anyMember().Name}, g.actionLabel+action)
	return edits
}

// paragraph returns two sentences about what a member said. The last full stop may be missing.
func (g *generator) paragraph() string {
	return fmt.Sprintf(g.oneOf(g.openings), g.anyMember().Name) + " " + g.phrase(5+g.random.IntN(20)) + ". " +
		name.Capitalise(g.phrase(5+g.random.IntN(20))) + g.oneOf(".|.|.|")
}

// motion returns the events of a motion that has been counted.
func (g *generator) motion(id meeting.ID, question string, voters int) []meeting.Body {
	rule := meeting.MotionRule()
	totals := tally.Totals{Returned: voters, Valid: voters, Names: []tally.Votes{{Agree: voters - 2, Disagree: 2}}}
	return []meeting.Body{
		meeting.RoundOpened{ID: id, Question: question, Rule: &rule},
		meeting.TotalsEntered{Round: id, Totals: totals},
	}
}

func (g *generator) declare(round meeting.ID) {
	m := g.replay()
	declared, err := m.Declare(m.Round(round), "")
	if err != nil {
		g.tb.Fatal(err)
	}
	g.record(declared)
}

// papersLeft is the number of ballot papers that remain to be entered in the state "counting".
const papersLeft = 3

// count nominates the candidates, and enters all but the last ballot papers.
func (g *generator) count() {
	bodies := []meeting.Body{meeting.ItemBegun{Item: story.ItemID(g.size.items - 3)}}
	for _, member := range g.setup.Units[:g.size.candidates] {
		bodies = append(bodies, meeting.Nominated{
			Election: story.MinistryAward, ID: "c" + member.ID, Unit: member.ID,
		})
	}

	bodies = append(bodies, meeting.NominationsClosed{Election: story.MinistryAward},
		meeting.ItemBegun{Item: story.ItemID(g.size.items - 2)},
		meeting.RoundOpened{ID: "r1", Election: story.MinistryAward},
		meeting.PapersIssued{Round: "r1", Issued: g.size.members})
	g.record(bodies...)
	g.record(g.withUndos(g.papers(g.size.members - papersLeft))...)
}

// withUndos returns the ballot papers that come next in the record, with further ones that are undone at once.
func (g *generator) withUndos(papers []meeting.Body) (bodies []meeting.Body) {
	head, undos := g.replay().Head().Seq, g.size.slips-g.size.corrections()
	for some := range slices.Chunk(papers, (len(papers)+undos-1)/undos) {
		bodies = append(append(bodies, some...), some[0])
		bodies = append(bodies, meeting.Undone{Seq: head + uint64(len(bodies))})
	}
	return bodies
}

func (g *generator) replay() *meeting.Meeting { return g.backend.Replay(g.tb, story.MeetingID) }

// correctNames records a correction for each of the last few members' names.
func (g *generator) correctNames() {
	for i := range g.size.corrections() {
		m := g.replay()
		old, draft := m.Units[len(m.Units)-1-i].Name, revise.New(m, "")
		draft.Respell(func(s string) string {
			if s == old {
				return s + "h"
			}
			return s
		})

		correction, err := draft.Build()
		if err != nil {
			g.tb.Fatal(err)
		}
		g.record(correction)
	}
}

// papers returns n ballot papers, most of which mark the first candidates.
func (g *generator) papers(n int) (bodies []meeting.Body) {
	seats, others := g.size.seats(), g.size.candidates-g.size.seats()
	for i := range n {
		marks := story.Marks(strings.Repeat("a", seats) + strings.Repeat("-", others))
		if i%3 == 0 {
			marks[g.random.IntN(seats)], marks[seats+g.random.IntN(others)] = tally.None, tally.Agree
		}
		bodies = append(bodies, meeting.PaperSealed{Round: "r1", Marks: marks})
	}
	return bodies
}

func (g *generator) close() {
	g.record(g.papers(papersLeft)...)
	g.declare("r1")
	g.record(meeting.ItemBegun{Item: story.ItemID(g.size.items - 1)}, meeting.Closed{Draft: true})
}

func (g *generator) sign() { g.record(paper.Sign(g.replay())...) }
