package randomtest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"

	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/tally"
	"thuky/tui/internal/story"
)

// A meetingType is a standard meeting type that a plan can start from.
type meetingType struct {
	lang     lang.Lang
	key      string
	unlisted bool // the meeting has no list of members, only a head count
}

var meetingTypes = []meetingType{
	{lang: lang.English, key: "annual"},
	{lang: lang.Vietnamese, key: "year-end"},
	{lang: lang.English, key: "owners"},
	{lang: lang.Vietnamese, key: "chung-cu"},
	{lang: lang.English, key: "annual", unlisted: true},
	{lang: lang.Vietnamese, key: "co-dong"},
	{lang: lang.English, key: "owners"},
	{lang: lang.Vietnamese, key: "cong-doan"},
}

// No name is part of another, or of any wording of the program.
var (
	personNames = [][]string{
		lang.Vietnamese: {
			"Lê Văn Bình", "Hồ Thị Giang", "Vũ Đức Khoa", "Đỗ Thị Mai", "Ngô Văn Phúc", "Lý Thị Quyên", "Mạc Văn Sơn",
			"Tạ Thị Uyên", "Kiều Văn Đạt",
		},
		lang.English: {
			"Alma Reed", "Boris Quill", "Cleo Marsh", "Dev Patel", "Edda Voss", "Finn Oakes", "Gita Lowe", "Hugo Crane",
			"Iris Webb",
		},
	}
	organisationNames = []string{
		"Sở Y tế", "Sở Du lịch", "Cục Thuế", "Sở Xây dựng", "Cục Hải quan", "Sở Ngoại vụ", "Ban Dân tộc", "Sở Nội vụ",
		"Đài Khí tượng",
	}
	// officerNames has the chair, the secretary and two tellers.
	officerNames = [][]string{
		lang.Vietnamese: {"Trịnh Xuân Lâm", "Đinh Thu Nga", "Phùng Bá Hoàn", "Lưu Cẩm Yến"},
		lang.English:    {"Walter Young", "Vera Knox", "Tom Urwin", "Rosa Jessop"},
	}
	electionNames = [][]string{
		lang.Vietnamese: {"Sao Khuê", "Tuần Hải", "Thủ Kho"},
		lang.English:    {"Warden", "Archivist", "Steward"},
	}
)

// A projector is the value of the setting that says how the room sees the slides.
type projector string

const (
	noProjector  projector = "off"
	secondScreen projector = "second"
	mirrored     projector = "on"
)

// A plan has the choices that are made before a meeting begins.
type plan struct {
	meetingType
	projector     projector
	showsWriting  bool // a mirrored projector shows what the secretary writes
	width, height int
	fillsOffices  bool // the elections are not for awards
	weighted      bool
	holdsEnter    bool // the secretary sometimes holds Enter down
	shared        bool // a second computer writes to the same record
	interruptions int  // the percentage of moves among the secretary's actions
	items         []meeting.NewItem
}

func (p plan) String() string {
	return fmt.Sprintf("%s %s, projector %s, writing shown %t, %dx%d",
		p.lang, p.key, p.projector, p.showsWriting, p.width, p.height)
}

// dice makes the random choices of a meeting.
type dice struct{ *rand.Rand }

func (d dice) chance(percent int) bool { return d.IntN(100) < percent }

func oneOf[T any](d dice, list ...T) T { return list[d.IntN(len(list))] }

// prepare chooses the plan, starts the model, and returns the events that set
// the meeting up.
func (s *session) prepare() []meeting.Body {
	s.plan = plan{
		meetingType: meetingTypes[s.seed%uint64(len(meetingTypes))], width: 80, height: 24,
		projector: oneOf(s.dice, noProjector, secondScreen, mirrored, mirrored), interruptions: 25 + s.IntN(25),
	}
	s.plan.showsWriting = s.plan.projector == mirrored && s.plan.interruptions%2 == 0
	s.plan.holdsEnter, s.plan.shared = s.chance(20), s.chance(50)
	if s.chance(30) {
		s.plan.width, s.plan.height = 120, 33
	}
	templates := slices.Concat(meeting.Templates(), meeting.EnglishTemplates())
	template := templates[slices.IndexFunc(templates, func(t meeting.Template) bool { return t.Key == s.plan.key })]
	s.plan.weighted = template.Weighting.Measure != meeting.OneVoteEach
	template.Weighting.QuorumInVotes, template.QuorumBasis = false, meeting.InPerson
	s.absentCount = !s.plan.unlisted && s.chance(50)
	if s.absentCount {
		template.QuorumBasis = meeting.WithPost
	}

	setup := template.For("Riverside").Setup(2020, story.StartTime, s.newID)
	setup.Info.Start, setup.Info.Place = story.StartTime, "Riverside Hall"
	setup.Info.Quorum, setup.Info.Settings.Least, setup.Info.Settings.Over = tally.Fraction{Num: 1, Den: 2}, 0, false
	for i, role := range []meeting.Role{meeting.Chair, meeting.Secretary, meeting.HeadTeller, meeting.Teller} {
		person := meeting.Person{Name: officerNames[s.plan.lang][i]}
		setup.Officers = append(setup.Officers, meeting.Officer{ID: s.newID(), Role: role, Person: person})
	}
	s.plan.items = setup.Items
	stakes := s.planMembers(&setup)
	s.planElections(&setup)

	bodies := append([]meeting.Body{meeting.Created{Setup: setup}}, template.InitialEvents()...)
	if s.plan.weighted {
		bodies[1] = meeting.VotesWeighted{Weighting: template.Weighting, Stakes: stakes}
	}
	if s.chance(75) { // the full record is a document of its own
		bodies = append(bodies, meeting.MinutesStyleSet{Style: meeting.ConciseMinutes})
	}
	return append(bodies, s.planMotions()...)
}

func (s *session) newID() meeting.ID {
	s.lastID++
	return meeting.ID("p" + strconv.Itoa(s.lastID))
}

// planMembers adds the members to setup and to the model, and returns their
// stakes. Large stakes bring percentages very close to a threshold.
func (s *session) planMembers(setup *meeting.Setup) (stakes []meeting.MemberStake) {
	names := personNames[s.plan.lang]
	if !setup.Info.Settings.Persons {
		names = organisationNames
	}
	scale := oneOf(s.dice, 10, 1013)
	for i, rank := range s.Perm(6 + s.IntN(4)) {
		m := &member{name: names[i], card: i + 1, votes: 1, status: meeting.Unmarked}
		if s.plan.weighted {
			m.votes = (3 + rank) * scale
		}
		s.members = append(s.members, m)
		if !s.plan.unlisted {
			id := s.newID()
			setup.Units = append(setup.Units, meeting.NewUnit{ID: id, Name: m.name})
			stakes = append(stakes, meeting.MemberStake{Unit: id, Stake: meeting.Stake(m.votes) * meeting.WholeStake})
		}
	}
	return stakes
}

// planElections gives setup up to three elections with random rules. If the
// agenda has an item for the first election, the election keeps its name.
func (s *session) planElections(setup *meeting.Setup) {
	first, shared := setup.Elections[0], s.chance(20)
	s.plan.fillsOffices = first.Office != meeting.Award
	if s.plan.fillsOffices { // a head has only one seat
		first.Office = meeting.DeputyOffice
	}
	setup.Elections = nil
	for i, name := range electionNames[s.plan.lang][:2+s.IntN(2)] {
		added := meeting.NewElection{ID: s.newID(), Name: name, Office: first.Office, Shared: shared && i > 0}
		if i == 0 && s.plan.weighted {
			added.Name = first.Name
		}
		e := &election{id: added.ID, name: added.Name, shared: added.Shared, rule: s.randomElectionRule(added.Shared)}
		added.Rule = e.rule.forProgram()
		setup.Elections, s.elections = append(setup.Elections, added), append(s.elections, e)
	}
}

// randomElectionRule returns a rule that the meeting allows. If shared is true,
// the rule suits a combined ballot paper.
func (s *session) randomElectionRule(shared bool) rule {
	r := s.randomMajority(tally.Present, tally.Valid, tally.Valid)
	r.seats, r.method, r.paper = 1+s.IntN(2), meeting.SecretPapers, boxes()
	r.weighted = s.plan.weighted && (shared || s.chance(80))
	switch {
	case shared:
	case s.chance(25):
		r.method = oneOf(s.dice, meeting.SecretTotals, meeting.ShowOfHands, s.rollCallIfListed())
	default:
		r.paper = oneOf(s.dice, paperTypes()...)
	}
	r.paper.adapt(s.dice, &r)
	return r
}

// rollCallIfListed returns the method of a roll call, or a show of hands if there
// are no names to call.
func (s *session) rollCallIfListed() meeting.Method {
	if s.plan.unlisted {
		return meeting.ShowOfHands
	}
	return meeting.RollCallVote
}

// randomMajority returns a rule with a random threshold. Its base is one of those
// given or, if the members are listed, all members.
func (s *session) randomMajority(bases ...tally.Base) rule {
	if !s.plan.unlisted {
		bases = append(bases, tally.Members)
	}
	r := oneOf(s.dice,
		rule{num: 1, den: 2, strict: true}, rule{num: 1, den: 2, strict: true}, rule{num: 2, den: 3},
		rule{num: 3, den: 4})
	r.base = oneOf(s.dice, bases...)
	return r
}

// randomMotionRule returns a rule for a motion, with any method.
func (s *session) randomMotionRule() rule {
	r := s.randomMajority(tally.Present, tally.Cast)
	r.paper, r.weighted = boxes(), s.plan.weighted && s.chance(85)
	r.method = oneOf(s.dice, meeting.ShowOfHands, meeting.ShowOfHands, s.rollCallIfListed(), meeting.Consensus,
		meeting.SecretPapers, meeting.SecretTotals)
	return r
}

// planMotions returns the events that submit motions in advance, for the item
// that has the reports.
func (s *session) planMotions() (bodies []meeting.Body) {
	item := slices.IndexFunc(s.plan.items, func(it meeting.NewItem) bool { return it.Type == meeting.Report })
	for range s.IntN(3) {
		v := &vote{subject: s.newMotionText(item), rule: s.randomMotionRule(), item: item}
		v.rule.weighted = s.plan.weighted
		s.submitted = append(s.submitted, v)
		bodies = append(bodies, meeting.MotionSubmitted{
			Item: s.plan.items[item].ID,
			ID:   s.newID(), Question: v.subject, Rule: v.rule.forProgram(),
		})
	}
	return bodies
}
