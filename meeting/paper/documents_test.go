package paper_test

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"golang.org/x/text/unicode/norm"

	"thuky/meeting"
	"thuky/meeting/ballot"
	"thuky/meeting/paper"
	"thuky/meeting/paper/internal/papertest"
	"thuky/meeting/paper/prose"
	"thuky/meeting/seeded"
	"thuky/meeting/tally"
)

// runMeetingOfType returns a closed meeting of the built-in type k. It has five
// members, and typical business in every item.
func runMeetingOfType(t *testing.T, k meeting.Template) *papertest.Meeting {
	t.Helper()
	h := &papertest.Meeting{T: t, M: &meeting.Meeting{}, Day: time.Date(2026, time.May, 5, 0, 0, 0, 0, time.UTC)}
	n := 0
	id := func() meeting.ID { n++; return meeting.ID(fmt.Sprintf("x%d", n)) }
	s := k.For("Ada").Setup(2026, h.Day, id)
	var members []meeting.ID
	for _, name := range []string{"Ann", "Ben", "Cara", "Dan", "Eve"} {
		members = append(members, id())
		s.Units = append(s.Units, meeting.NewUnit{ID: members[len(members)-1], Name: name})
	}
	s.Officers = []meeting.Officer{
		{ID: id(), Role: meeting.Chair, Person: meeting.Person{Name: "Ann"}},
		{ID: id(), Role: meeting.Teller, Person: meeting.Person{Name: "Eve"}},
	}
	h.At(6, 0, meeting.Created{Setup: s}, meeting.FollowUpsCarried{
		FollowUps: []meeting.CarriedFollowUp{
			{ID: id(), Text: "Abc", Origin: "Xyz"},
		},
	}).
		At(7, 0, meeting.UnitsMarked{Units: members[:4], Status: meeting.Present},
			meeting.UnitsMarked{Units: members[4:], Status: meeting.Excused})
	if k.Weighting.Measure != meeting.OneVoteEach {
		weighted := meeting.VotesWeighted{Weighting: k.Weighting}
		for _, member := range members {
			weighted.Stakes = append(weighted.Stakes, meeting.MemberStake{Unit: member, Stake: meeting.WholeStake})
		}
		h.At(7, 1, weighted)
	}
	for i, it := range s.Items {
		hour := 8 + i
		h.At(hour, 0, meeting.ItemBegun{Item: it.ID})
		switch it.Type {
		case meeting.Nomination:
			for _, election := range s.Elections {
				h.At(hour, 1,
					meeting.Nominated{
						Election: election.ID, ID: id(), Unit: members[0],
					},
					meeting.Nominated{
						Election: election.ID, ID: id(), Unit: members[1],
					},
					meeting.NominationsClosed{Election: election.ID})
			}
		case meeting.Balloting:
			for _, election := range s.Elections {
				round := id()
				issued := meeting.PapersIssued{Round: round, Issued: 4}
				paper := meeting.PaperSealed{Round: round, Marks: tally.Marks{tally.Agree, tally.None}}
				if ballot.GradesEveryCandidate(election.Rule.Rule) {
					paper.Marks[0] = tally.MarkForGradeOrRank(1)
				}
				if election.Rule.Weighted {
					issued.Votes, paper.Votes = 4, 1
				}
				if election.Rule.Paper == tally.Cumulative {
					paper.Marks, paper.Amounts = make(tally.Marks, 2), []meeting.Votes{3, 2}
				}
				h.At(hour, 2, meeting.RoundOpened{ID: round, Election: election.ID}, issued)
				for range 4 {
					h.At(hour, 3, paper)
				}
				h.Declare(hour, 4, round, "")
			}
		case meeting.Pledging:
			h.At(hour, 5, meeting.PledgeSigned{Units: members[:2]})
		default:
			decision, speech, motion, amendment, postponed := id(), id(), id(), id(), id()
			h.At(hour, 6,
				meeting.SpeechQueued{ID: speech, Unit: members[1], Speaker: "Ben"},
				meeting.SpeechBegun{Speech: speech}).
				At(hour, 9, meeting.SpeechEnded{Speech: speech}).VoteByHands(hour, 10, id(), "Abc", 3, 1).
				At(hour, 11, meeting.DecisionMade{ID: decision, Text: "Abc"},
					meeting.TaskGiven{ID: id(), Decision: decision, Owner: "Cara"},
					meeting.ActionGiven{ID: id(), Text: "Abc", Owner: "Dan"}).
				MoveMotion(hour, 12, motion, "Abc", meeting.Motion{Mover: "Ben"}).
				MoveMotion(hour, 13, amendment, "Xyz", meeting.Motion{Amends: motion, Reads: "Abc xyz"}).
				CountHands(hour, 14, amendment, 3, 1, 0).
				At(hour, 15, meeting.ConsensusAsked{Round: motion, Agreed: true}).
				Declare(hour, 15, motion, "").
				MoveMotion(hour, 16, postponed, "Def", meeting.Motion{}).
				At(hour, 17, meeting.MotionLeft{Round: postponed, State: meeting.PutOff})
		}
	}
	return h.At(23, 0, meeting.Closed{Draft: true})
}

// TestKinds_UseTermsOfEachMeetingType checks, for example, that people are not
// called units, and that a club's documents mention no pledge or awards.
func TestKinds_UseTermsOfEachMeetingType(t *testing.T) {
	t.Parallel()
	foreign := map[string]*regexp.Regexp{
		"can-bo": regexp.MustCompile(`(?i)đơn vị|cụm|đại diện`), // this type is itself called a hội nghị
		"annual": regexp.MustCompile(`(?i)\bunits?\b|cluster|emulation|pledge|representative|conference|award`),
	}
	foreign["board"], foreign["owners"], foreign["chung-cu"] = foreign["annual"], foreign["annual"], foreign["can-bo"]
	foreign["xep-loai"], foreign["chi-bo"] = foreign["can-bo"], foreign["can-bo"]
	for _, k := range seeded.Sample(append(meeting.Templates(), meeting.EnglishTemplates()...)) {
		words := foreign[k.Key]
		if words == nil {
			words = conferenceTermPattern
		}
		if !k.Settings.Persons { // a conference of organisations
			words = regexp.MustCompile(`(?i)thành viên có mặt trên|cuộc họp|phiên họp|đại hội`)
		}
		if k.Key == "general" { // its members may be people or organisations
			words = regexp.MustCompile(`(?i)đơn vị`)
		}
		h := runMeetingOfType(t, k)
		for _, kind := range paper.Kinds() {
			for _, d := range kind.Build(h.M) {
				if found := words.FindString(papertest.DumpDocument(d)); found != "" {
					t.Errorf("%s, %s contains %q:\n%s", k.Key, d.File, found, papertest.DumpDocument(d))
				}
			}
		}
	}
}

// meetingWithAllDetails returns a test meeting with every optional detail
// filled in.
func meetingWithAllDetails(t *testing.T, change ...func(*meeting.Setup)) *papertest.Meeting {
	t.Helper()
	return papertest.NewMeeting(t, append([]func(*meeting.Setup){func(s *meeting.Setup) {
		s.Info.Superior, s.Info.Agency = "Ủy ban nhân dân tỉnh", "Cụm thi đua số 5"
		s.Info.City, s.Info.Place = "Cần Thơ", "Hội trường A"
		s.Info.Pledge = "Các đơn vị cùng nhau giao ước:\n1. Thi đua hoàn thành nhiệm vụ.\n- Khen thưởng công khai"
		s.Info.Notice = "Số liệu minh họa."
		s.Info.Receiver = []string{"Các đơn vị thuộc Cụm", "Lưu: VT"}
		for i, minutes := range []int{10, 45, 30, 0} {
			s.Items[i].Minutes, s.Items[i].Who = minutes, []string{"Thư ký", "Các đơn vị", "Tổ kiểm phiếu", ""}[i]
		}
		s.Units[0].Representative.Office = "Giám đốc Sở A"
		s.Units[1].Representative = meeting.Person{Office: "Đại diện Sở B"}
		s.Guests = []meeting.Guest{
			{
				ID: "guest",
				Person: meeting.Person{
					Honorific: "đồng chí", Name: "Đỗ M", Office: "Phó Chủ tịch Ủy ban nhân dân tỉnh",
				},
			},
		}
		s.Officers = append(s.Officers,
			meeting.Officer{ID: "chair", Role: meeting.Chair, Person: meeting.Person{Honorific: "ông", Name: "Hồ X"}},
			meeting.Officer{
				ID: "secretary", Role: meeting.Secretary, Person: meeting.Person{Honorific: "ông", Name: "Hồ Z"},
			})
	}}, change...)...)
}

// builders maps the names of golden files to the functions that build those
// documents.
var builders = map[string]func(*meeting.Meeting) []paper.Document{
	"count":       paper.Counts,
	"log":         paper.KindNamed("log").Build,
	"ballots":     paper.Ballots,
	"proposal":    paper.Proposal,
	"list":        paper.KindNamed("list").Build,
	"pledge":      paper.KindNamed("pledge").Build,
	"signin":      paper.KindNamed("signin").Build,
	"register":    paper.KindNamed("register").Build,
	"scores":      paper.KindNamed("scores").Build,
	"follow-ups":  paper.KindNamed("follow-ups").Build,
	"programme":   paper.KindNamed("programme").Build,
	"runsheet":    paper.KindNamed("runsheet").Build,
	"tally":       paper.KindNamed("tally").Build,
	"blank-count": paper.KindNamed("blank-count").Build,
}

func TestForms_BeforeVotingGolden(t *testing.T) {
	h := meetingWithAllDetails(t).CallRoll().NominateFour()
	for _, name := range []string{"pledge", "signin", "scores", "programme", "runsheet", "tally", "blank-count"} {
		papertest.CheckGolden(t, name, papertest.OnlyDocument(t, builders[name](h.M)))
	}
}

func TestProposal_Golden(t *testing.T) {
	h := meetingWithAllDetails(t).VoteAndClose("1100", "1100", "1010", "1100", "....")
	for _, name := range []string{"proposal", "list"} {
		papertest.CheckGolden(t, name, papertest.OnlyDocument(t, builders[name](h.M)))
	}
}

// TestKinds_WithMissingData checks that documents without content are omitted,
// and that the others tolerate empty details.
func TestKinds_WithMissingData(t *testing.T) {
	for name, build := range builders {
		if got := build(&meeting.Meeting{}); len(got) != 0 {
			t.Errorf("%s of an empty meeting: %q", name, papertest.FileNames(got))
		}
	}
	h := papertest.NewMeeting(t)
	for _, name := range []string{"count", "log", "proposal", "list", "pledge", "follow-ups", "register"} {
		if got := builders[name](h.M); len(got) != 0 {
			t.Errorf("%s before anything is known: %q", name, papertest.FileNames(got))
		}
	}
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("programme").Build(h.M)), "1 | Điểm danh",
		"2 | Thảo luận")
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("runsheet").Build(h.M)),
		"08 giờ 00, ngày 05 tháng 12 năm 2024, ……",
		"## 1. Điểm danh", "## 2. Thảo luận")
	for _, build := range []func(*meeting.Meeting) []paper.Document{
		paper.KindNamed("tally").Build, paper.KindNamed("blank-count").Build,
	} { // they have blank rows
		papertest.WantInOrder(t, papertest.OnlyDocument(t, build(h.M)), "1 |  | ", "5 |  | ")
	}
	h.CallRoll().NominateFour().At(8, 30, meeting.ItemBegun{Item: "vote"}).
		EnterBallots(9, "r", "1100", "1100", "1100", "1100", "1100").
		Declare(9, 30, "r", "")
	d := papertest.OnlyDocument(t, paper.Proposal(h.M))
	if d.Letterhead.Number != "Số: ……/TTr-CTĐ5" || d.Letterhead.PlaceDate != "……, ngày …… tháng …… năm ……" || !d.Draft {
		t.Errorf("%+v, draft %v", d.Letterhead, d.Draft)
	}
}

// TestKinds_WithSpecialCharacters checks that every document prints unusual
// input safely, only proposes awards, and shows the notice that its figures are
// examples.
func TestKinds_WithSpecialCharacters(t *testing.T) {
	const odd = "Cờ 100% %s & “hoá” <b>"
	h := meetingWithAllDetails(t, func(s *meeting.Setup) {
		s.Elections[0].Name, s.Info.Place, s.Info.Organisation, s.Items[1].Name, s.Units[0].Name = odd, odd, odd, odd,
			odd
	}).At(7, 1, meeting.PledgeGiven{ID: "f1", Text: odd, Owner: odd, By: odd},
		meeting.Registered{Registrations: []meeting.NewRegistration{{ID: "q1", Election: "flag", Name: odd}}}).
		VoteAndClose("1100", "1100", "1100", "1100", "1100")
	for name, build := range builders {
		docs := build(h.M)
		if len(docs) == 0 {
			t.Errorf("%s: nothing", name)
		}
		for _, d := range docs {
			text := papertest.DumpDocument(d)
			badWording := strings.Contains(text, "%!") || strings.Contains(text, "được tặng")
			if badWording || !strings.Contains(text, "Số liệu minh họa.") {
				t.Errorf("%s: %s", name, text)
			}
			heading := strings.Join(d.Subject, "") + d.Heading
			if !norm.NFC.IsNormalString(heading) || strings.ContainsAny(heading, "\n\x07") {
				t.Errorf("%s: %q", name, heading)
			}
		}
	}
}

func TestProgramme_PlannedTimes(t *testing.T) {
	h := meetingWithAllDetails(t).At(7, 1, meeting.ItemSkipped{Item: "talk", Reason: "hết giờ"})
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("programme").Build(h.M)),
		"08 giờ 00 - 08 giờ 10 | Điểm danh | Thư ký",
		"08 giờ 10 - 08 giờ 40 | Bỏ phiếu | Tổ kiểm phiếu",
		"08 giờ 40 | Việc khác | ", "Dự kiến kết thúc: 08 giờ 40./.")
	text := papertest.DumpDocument(papertest.OnlyDocument(t, paper.KindNamed("programme").Build(h.M)))
	if strings.Contains(text, "Thảo luận") {
		t.Error(text)
	}
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("runsheet").Build(h.M)),
		"08 giờ 00 - 08 giờ 40 (40 phút), ngày 05 tháng 12 năm 2024, Hội trường A",
		"## 2. Thảo luận (Các đơn vị)", "Không tiến hành. Lý do: hết giờ.", "08 giờ 10 – 3. Bỏ phiếu")

	late := meetingWithAllDetails(t, func(s *meeting.Setup) {
		s.Info.Start = time.Date(2024, 12, 5, 23, 30, 0, 0, meeting.Zone)
	})
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("programme").Build(late.M)),
		"23 giờ 30 - 23 giờ 40 | Điểm danh",
		"23 giờ 40 - 00 giờ 25, ngày 06 tháng 12 năm 2024 | Thảo luận")
}

func TestPledge_SignsInRowsOfThreeAboveWitnessAndChair(t *testing.T) {
	for count, want := range map[int][]int{
		1: {1, 2}, 3: {3, 2}, 4: {3, 1, 2}, 13: {3, 3, 3, 3, 1, 2},
	} {
		h := meetingWithAllDetails(t, func(s *meeting.Setup) {
			s.Units = nil
			for i := range count {
				id := string(rune('a' + i))
				s.Units = append(s.Units, meeting.NewUnit{ID: meeting.ID(id), Name: "Sở " + id})
			}
		})
		var got []int
		d := papertest.OnlyDocument(t, paper.KindNamed("pledge").Build(h.M))
		for _, row := range prose.SignatureRows(d.Signatures) {
			got = append(got, len(row))
		}
		if !slices.Equal(got, want) {
			t.Errorf("%d units: rows of %v, not %v", count, got, want)
		}
		if namesItself := strings.Contains(d.SignatureCaption, "KÝ GIAO ƯỚC\nCụm"); namesItself != (count == 13) {
			t.Errorf("%d units: the caption of the signatures is %q", count, d.SignatureCaption)
		}
	}
}

func TestSignIn_AttendeesAndOffices(t *testing.T) {
	for _, c := range []struct {
		person     meeting.Person
		unit, want string
	}{
		{meeting.Person{Name: "Lê A", Office: "Giám đốc Sở A"}, "Sở A", "Giám đốc"},
		{meeting.Person{Name: "Lê A", Office: "Phó Giám đốc"}, "Sở A", "Phó Giám đốc"},
		{meeting.Person{Name: "Lê A"}, "Sở A", ""},
		{meeting.Person{Office: "Đại diện Sở A"}, "Sở A", ""},
		{meeting.Person{Office: "Giám đốc Sở B"}, "Sở A", "Giám đốc Sở B"},
	} {
		if got := prose.OfficeWithoutMemberName(c.person, c.unit); got != c.want {
			t.Errorf("%+v: %q, want %q", c.person, got, c.want)
		}
	}
	h := meetingWithAllDetails(t).CallRoll().At(8, 10, meeting.SubstituteNamed{
		Unit: "a", Person: meeting.Person{Name: "Vũ F", Office: "Phó Giám đốc"},
	})
	papertest.WantInOrder(t, papertest.OnlyDocument(t, paper.KindNamed("signin").Build(h.M)),
		"1 | Đỗ M | Phó Chủ tịch Ủy ban nhân dân tỉnh | ", "2 |  |  | ",
		"1 | Sở A | Vũ F | Phó Giám đốc | ", "2 | Sở B |  |  | ")
}
