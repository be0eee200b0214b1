package meeting

import (
	"bytes"
	"errors"
	"flag"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"testing"

	"thuky/meeting/phrase"
	"thuky/meeting/tally"
)

var update = flag.Bool("update", false, "write records that are not there yet, and every summary")

// goldenRecords maps the name of each stored record in testdata to the scenario
// that wrote it. A stored record must replay to the same state in every later
// version of the program.
//
// For a new event type, add a scenario here and run the tests with -update.
// That writes missing records and all summaries, but never rewrites a record.
// Review the summaries before committing them.
var goldenRecords = map[string]func(r *harness){
	"every-kind":  recordBasicEvents,
	"every-count": recordCountMethods,
	"every-score": recordScores,
	"every-phrase": func(r *harness) {
		r.do(Created{defaultSetup()}, PhrasesSet{
			phrase.Set{"votes.passed": "Hội nghị tán thành.", "minutes.ended": "Bế mạc {thời gian}."},
		})
		r.do(PhrasesSet{phrase.Set{"votes.passed": "Hội nghị tán thành."}}, ItemBegun{"i1"}, Closed{})
	},
	"every-locale": func(r *harness) {
		s := defaultSetup()
		s.Info.Locale = Locale{Language: Britain}
		r.do(Created{s})
		s.Info.Locale = Locale{America, -5 * 60}
		r.do(InfoChanged{Info: s.Info}, ItemBegun{"i1"}, Closed{})
	},
	"every-amendment": func(r *harness) {
		s := defaultSetup()
		s.Info.Letterhead = Letterhead{
			Superior:       "Bộ Tư pháp",
			Agency:         "Cụm thi đua số 1",
			Symbol:         "BB-CTĐ1",
			Receiver:       []string{"Lưu: VT"},
			Number:         "4",
			ProposalNumber: "5",
			Addressee:      "Bộ Tư pháp",
			Proposal:       "Đề nghị khen thưởng năm 2020",
			Authority:      "KT.",
			Signatory:      "Phó Trưởng Cụm",
			Signer:         "Phan Anh Tuấn",
		}
		r.do(Created{s}, ItemBegun{"i1"}, Closed{})
		l := s.Info.Letterhead
		l.Number, l.Authority, l.Signatory, l.Signer, l.Receiver = "05", "", "", "", []string{"Các đơn vị", "Lưu: VT"}
		r.do(LetterheadCorrected{l, "Văn thư cấp số", "Thư ký"})
		r.do(PhrasesCorrected{
			phrase.Set{"votes.passed": "Hội nghị tán thành."}, "Theo mẫu của cơ quan", "Chánh Văn phòng",
		})
	},
	"every-announcement": func(r *harness) {
		heads := func(id ID, head string) Heads { return Heads{ID: id, Year: 2021, Head: Person{Name: head}} }
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, HeadsAnnouncedFirst{heads("h1", "Trần A")},
			HeadsAnnouncedFirst{heads("h2", "Trần B")})
		r.do(DecisionMade{"d1", "Nhất trí chương trình"}, HeadsAnnounced{heads("h3", "Trần C")},
			HeadsAnnounced{heads("h4", "Trần D")})
		r.do(DecisionMade{"d2", "Thông qua biên bản"}, Closed{})
	},
	"every-plan": func(r *harness) {
		items := defaultSetup().Items
		r.do(Created{defaultSetup()}, ItemNoted{"i2", "Có in sẵn"},
			AgendaPlanned{[]NewItem{{ID: "i9", Name: "Giải lao", Type: Other, Minutes: 15}, items[1], items[0]}},
			ItemBegun{"i9"}, Closed{})
	},
	"every-matter": func(r *harness) { // stored values that differ from what the text suggests
		s, by := defaultSetup(), MotionRule()
		s.Elections[0].For = Individuals
		more := NewElection{ID: "t3", Name: "Bằng khen", Rule: by, For: Collectives}
		r.do(Created{s}, ElectionAdded{more})
		more.For = Anybody
		r.do(ElectionChanged{more}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.do(RoundOpened{
			ID: "r1", Question: "Thông qua chương trình công tác", Rule: &by, About: Business,
		})
		r.do(TotalsEntered{"r1", handTotals(4, 0)})
		r.declare("r1")
	},
	"every-removal": func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"})
		r.do(Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}}, Nominated{"flag", NewNominee{ID: "n2", Unit: "u2"}})
		r.do(NomineeRuled{"flag", "n1", Withdrawn, ""}, NomineeRemoved{"flag", "n1"}, NominationsClosed{"flag"},
			Closed{})
	},
	"every-postponement": recordPostponements,
	"every-nominee-group": func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"})
		r.do(Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}}, Nominated{"flag", NewNominee{ID: "n2", Unit: "u2"}})
		r.do(NomineesGrouped{"flag", NomineeGroup{Name: "Khối văn phòng", Proposes: true}, []ID{"n2"}}, Closed{})
	},
	"every-closed-session": func(r *harness) {
		r.do(Created{defaultSetup()}, ConfidentialitySet{Item: "i2", Confidential: true}, ItemBegun{"i1"},
			ConfidentialitySet{Item: "i2"}, DecisionMade{"d1", "Khiển trách"}, Closed{Draft: true},
			ConfidentialitySet{"i1", true, ClosedSession{"Công tác cán bộ", "Đã xem xét một trường hợp"}})
	},
	"every-participation": func(r *harness) {
		r.do(Created{defaultSetup()}, GuestAdded{Guest: Guest{"g8", Person{Name: "Khách báo vắng"}}},
			ParticipationSet{[]PersonParticipation{{"g8", Participation{Channel: ByApology}}}, true},
			ParticipationSet{People: []PersonParticipation{
				{"u1", Participation{Channel: ByTelephone, Group: "Thường trực"}},
				{"u2", Participation{Channel: ByVideo, NoVote: true}},
			}},
			GroupsSet{Groups: []Group{{Name: "Nhân dân", Unnamed: 12}, {Name: "Báo chí"}}}, ItemBegun{"i1"},
			AttendanceCounted{HeadCount{Sheet: true, Finding: FoundNoQuorum}},
			AttendanceCounted{HeadCount{48, 35, true, "Thường trực", 5, 4, FoundQuorum}}, Closed{})
	},
	"every-excuse": func(r *harness) {
		r.do(Created{defaultSetup()}, UnitsMarked{[]ID{"u1"}, Excused},
			ParticipationSet{[]PersonParticipation{{"u1", Participation{Excuse: "do ốm"}}}, true},
			ItemBegun{"i1"}, Closed{})
	},
	"every-group": func(r *harness) { // attendance in words, changed after the close
		r.do(Created{defaultSetup()}, GroupsSet{Groups: []Group{{Name: "Có mặt", Words: "cả lớp"}}}, ItemBegun{"i1"})
		r.wantRefusal(GroupsSet{Late: true}, ErrRange)
		r.do(Closed{Draft: true}, GroupsSet{[]Group{{Name: "Vắng"}}, true},
			GroupsSet{[]Group{{Name: "Có mặt", Words: "cả lớp 6A"}, {Name: "Vắng"}}, true}, MinutesSigned{})
		r.wantRefusal(GroupsSet{Late: true}, ErrMeetingClosed)
	},
	"every-holding": func(r *harness) {
		r.do(Created{defaultSetup()}, QuorumBasisSet{WithPost}, proxyFor("u3", "u1"), ItemBegun{"i1"},
			UnitsMarked{[]ID{"u1", "u2"}, Present},
			HoldingGiven{
				ID: "h1", Route: ByProxy, Principal: Party{Unit: "u4"}, People: 1, Votes: 1,
				Holder: Party{Name: "Luật sư Mẫu"}, Instructions: "Tán thành", Item: "i1",
			},
			openMotion("r1", ShowOfHands),
			HoldingGiven{Holding{ID: "h2", Route: ByPost, People: 1, Votes: 1, Round: "r1"}, true},
			TotalsEntered{"r1", votesForAndAgainst(2, 3)})
		r.declare("r1")
		r.do(HoldingWithdrawn{"h1"}, Closed{})
	},
	"every-weight":         recordWeightedVotes,
	"every-weighted-paper": recordWeightedBallots,
	"every-lot":            recordRankedCount,
	"every-statement":      recordStatedResults,
	"every-next-date": func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, NextDateSet{NextDate{Date: "2021-06-30"}}, NextDateSet{},
			Closed{Draft: true}, NextDateSet{NextDate{Date: "2021-12-17", Time: "08:30"}})
	},
	"every-house-style": func(r *harness) {
		style := HouseStyle{Address: Comrades, Masthead: PartyMasthead, DatedMinutes: true}
		for i, who := range SignerChoices() {
			style = style.WithSigners(fmt.Sprint("document-", i), who)
		}
		r.do(Created{defaultSetup()}, HouseStyleSet{style}, ItemBegun{"i1"}, Closed{Draft: true})
		style.LegalBasis, style.Decider = []string{"Quy chế của Cụm"}, "Bộ trưởng"
		r.do(HouseStyleSet{style})
	},
	"every-signer": func(r *harness) {
		signers := []Signer{
			{Title: "Người ghi", Role: Secretary}, {Title: "Đại diện"}, {Title: "Khách", Name: "Lê Văn A"},
		}
		style := HouseStyle{}.WithSignerList("minutes", signers).WithSignerList("signin", nil)
		r.do(Created{defaultSetup()}, HouseStyleSet{style}, HouseStyleSet{HouseStyle{Masthead: PlainMasthead}})
		style.Masthead = PlainMasthead
		r.do(HouseStyleSet{style})
	},
	"every-remark": func(r *harness) { // no quorum rule, a member who does not vote, and facts without figures
		s, motion, totals := defaultSetup(), MotionRule(), handTotals(4, 0)
		s.Info.Quorum = tally.Fraction{Den: 1}
		totals.Names[0].Agree, totals.Names[0].NotVoting = 3, 1
		r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.do(RoundOpened{ID: "r1", Question: "Họp hằng quý", Rule: &motion}, TotalsEntered{"r1", totals})
		r.declare("r1")
		r.do(ResultStated{ID: "r2", Question: "Mua máy", Word: WordCarried, By: ByHands},
			NextDateSet{NextDate{Words: "sau hai tháng"}}, Closed{})
	},
	"every-write-up":      recordWriteUp,
	"every-edit":          recordEdits,
	"every-outline":       recordOutline,
	"every-sheet":         recordCombinedPaper,
	"every-minutes-style": recordMinutesStyles,
	"every-part": func(r *harness) { // motions that are put together, and one that is divided
		handIn := func(id ID, text string) Body {
			return MotionSubmitted{
				"i2",
				Submission{
					ID: id, Question: text, Rule: MotionRule(), Mover: "Thanh tra Bộ", About: Business,
				},
			}
		}
		waiting := func() []*Submission { return r.m.Waiting(r.m.Item("i2")) }
		r.do(Created{defaultSetup()}, handIn("m1", "Mua máy"), handIn("m2", "Họp hằng quý"),
			handIn("m3", "Cụm 1. lập quỹ; 2. cử thủ quỹ."))
		r.do(handIn("m4", "Ghi nhầm"), handIn("m4", ""), ItemBegun{"i2"},
			UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.do(Put("r1", waiting()...), MotionDivided{Round: "r1", By: "Văn phòng Bộ", Out: "m3"})
		r.do(Put("r2", waiting()[:2]...), TotalsEntered{"r2", handTotals(4, 0)})
		r.declare("r2")
		r.do(Put("r3", waiting()...), MotionDivided{Round: "r3"})
		r.do(Put("r4", waiting()[0]), TotalsEntered{"r4", handTotals(3, 1)})
		r.declare("r4")
		r.do(Closed{})
	},
	"every-chair":   recordChairHandovers,
	"every-member":  recordMembershipChanges,
	"every-decline": recordDeclinedSeats,
	"every-level":   recordGrading,
	"every-stroke":  recordStrikingOut,
	"every-panel": func(r *harness) {
		r.do(Created{defaultSetup()}, OfficerAdded{Officer{"o9", Credentials, Person{Name: "Lê Văn A"}}})
		r.do(OfficerChanged{Officer{"o9", Credentials, Person{Name: "Lê Văn B"}}})
	},
	"every-voter":   recordVoterChanges,
	"every-motion":  recordMotions,
	"every-signing": recordSigning,
	"every-date": func(r *harness) { // the date of the award proposal (Tờ trình)
		s := defaultSetup()
		s.Info.ProposalDate = "2020-12-20"
		r.do(Created{s})
		s.Info.ProposalDate = "2020-12-21"
		r.do(InfoChanged{Info: s.Info}, ItemBegun{"i1"}, Closed{})
		l := s.Info.Letterhead
		l.ProposalDate = "2020-12-22"
		r.do(LetterheadCorrected{l, "ký muộn", "Thư ký"})
	},
	"every-notice": func(r *harness) { // the date and number of the notice of conclusions
		s := defaultSetup()
		s.Info.Conclusions.Date = "2020-12-18"
		r.do(Created{s}, ItemBegun{"i1"})
		s.Info.Conclusions = Dated{"7", "2020-12-21"}
		r.do(InfoChanged{Info: s.Info}, Closed{})
	},
	"every-signed-copy": func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, Closed{Draft: true}, MinutesSigned{},
			SignedCopyKept{"ban-ky.pdf", strings.Repeat("0f", 32)})
	},
	"every-hand": func(r *harness) { // only the hands in favour are counted
		motion := MotionRule()
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.do(RoundOpened{ID: "r1", Question: "Họp hằng quý", Rule: &motion}, TotalsEntered{"r1", inFavourTotals(3, 4)})
		r.declare("r1")
		r.do(Closed{})
	},
	"every-mover": func(r *harness) {
		motion := MotionRule()
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.do(RoundOpened{ID: "r1", Question: "Họp hằng quý", Rule: &motion, Mover: "Văn phòng Bô"},
			TotalsEntered{"r1", handTotals(4, 0)})
		r.declare("r1")
		r.do(MoversCorrected{"r1", "Văn phòng Bộ", "Thanh tra Bộ"}, Closed{})
	},
	"every-typo": func(r *harness) {
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.moveMotion("r1", mistypedMotion)
		r.voteByHands("r1", 4, 0)
		r.do(Closed{Draft: true}, r.correctTypo("r1"), MinutesSigned{})
	},
	"every-rule": func(r *harness) { // a rule based on marked ballot papers
		s := defaultSetup()
		s.Elections = []NewElection{markedBaseElection("head")}
		r.do(Created{s}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4", "u5"}, Present}, ItemBegun{"i1"})
		deputy := markedBaseElection("deputy")
		deputy.Name, deputy.Office = "Phó Trưởng Cụm", DeputyOffice
		r.do(ElectionAdded{deputy})
		deputy.Rule.Quota = 2
		r.do(ElectionChanged{deputy}, Nominated{"head", NewNominee{ID: "n1", Unit: "u1"}},
			Nominated{"head", NewNominee{ID: "n2", Unit: "u2"}}, NominationsClosed{"head"})
		r.do(RoundOpened{ID: "r1", Election: "head"}, PapersIssued{Round: "r1", Issued: 5})
		r.enterPapers("r1", "1. 1. .1 11 ..") // two of the four marked papers are not a majority
		r.declare("r1")
		r.do(Closed{})
	},
	"every-correction": func(r *harness) {
		r.do(Created{defaultSetup()}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, ItemBegun{"i1"},
			UnitsMarked{[]ID{"u2"}, Left})
		r.doAt(13, 40, StayCorrected{Unit: "u1", Came: clock(13, 20)},
			StayCorrected{"u2", clock(13, 20), clock(13, 30)})
		r.do(SpeechQueued{NewSpeech{ID: "s1", Speaker: "Chánh Văn phòng Bộ"}}, SpeechBegun{"s1"}, SpeechEnded{"s1"},
			SpeechWithdrawn{"s1"})
		r.do(Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}},
			NomineeChanged{"flag", NewNominee{ID: "n1", Unit: "u2", By: "Thanh tra Bộ"}, ""})
		r.do(NomineeRuled{"flag", "n1", Withdrawn, "nhầm"},
			NomineeChanged{"flag", NewNominee{ID: "n1", Unit: "u2", By: "Thanh tra Bộ"}, "nhường đơn vị khác"},
			Closed{})
	},
	"every-decision": func(r *harness) { // one decision covers all rounds and the settled tie
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		for i, u := range []ID{"u1", "u2", "u3"} {
			r.do(Nominated{"flag", NewNominee{ID: ID(fmt.Sprint("n", i+1)), Unit: u}})
		}
		r.do(NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4})
		r.enterPapers("r1", "11. 11. 1.1 1.1")
		r.declare("r1")
		r.do(DecisionMade{"d1", "Nhất trí chương trình"}, RoundOpened{ID: "r2", Election: "flag"},
			PapersIssued{Round: "r2", Issued: 4})
		r.enterPapers("r2", "1. 1. .1 .1")
		r.declare("r2")
		r.do(RoundSettled{ID: "d2", Round: "r2", Way: ChairWay, Chosen: []ID{"n3"}, Reason: "Dẫn đầu phong trào"},
			Closed{})
	},
	"every-tie": func(r *harness) { // ties settled in the ways that published regulations prescribe
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		for i, u := range []ID{"u1", "u2", "u3"} {
			r.do(Nominated{"flag", NewNominee{ID: ID(fmt.Sprint("n", i+1)), Unit: u}})
		}
		r.do(NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4})
		r.enterPapers("r1", "11. 11. 1.1 1.1")
		r.declare("r1")
		r.wantRefusal(RoundSettled{ID: "d2", Round: "r1", Way: HeadsWay, Chosen: []ID{"n3"}, Reason: "Mới một lần"},
			ErrOneBallot)
		r.do(RoundSettled{ID: "d2", Round: "r1", Way: ChairVote, Chosen: []ID{"n3"}, Reason: "Chủ trì đồng ý"})
		r.undo()
		r.do(RoundOpened{ID: "r2", Election: "flag"}, PapersIssued{Round: "r2", Issued: 4})
		r.enterPapers("r2", "1. 1. .1 .1")
		r.declare("r2")
		r.do(RoundSettled{
			ID: "d2", Round: "r2", Way: HeadsWay, Chosen: []ID{"n2"}, Reason: "Trưởng Cụm và Phó Trưởng Cụm thống nhất",
		},
			Closed{})
	},
	"every-word": func(r *harness) {
		s := defaultSetup()
		s.Items[1].Who = "Trưởng Cụm"
		r.do(Created{s})
		s.Info.Organisation = "Khối thi đua số 2"
		r.do(r.m.ChangeInfo(s.Info))
	},
	"every-form": func(r *harness) {
		s := defaultSetup()
		s.Info.Settings = Settings{Persons: true, Member: "thành viên", Called: "cuộc họp", Every: Monthly}
		r.do(Created{s})
		s.Info.Settings = Settings{Member: "ủy viên", Called: "phiên họp"}
		r.do(InfoChanged{Info: s.Info}, ItemBegun{"i1"}, Closed{})
	},
	"every-agenda": func(r *harness) {
		r.do(Created{defaultSetup()}, ItemRemoved{"i3"}, ItemRemoved{"i1"})
		r.undo()
		r.do(ItemBegun{"i1"}, Closed{})
	},
	"every-task": func(r *harness) {
		motion := Rule{Method: ShowOfHands, Rule: tally.Default(tally.Present)}
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present},
			DecisionMade{"d1", "Mua hai máy tính"})
		r.do(TaskGiven{"v1", "d1", "Văn phòng Bộ", "", ""},
			TaskGiven{"v1", "d1", "Văn phòng Bộ", "Thanh tra Bộ", "2021-03-31"})
		r.do(DecisionChanged{"d1", "Mua ba máy tính"}, ActionDone{"v1", true})
		r.do(RoundOpened{ID: "r1", Question: "Họp hằng quý", Rule: &motion}, TotalsEntered{"r1", handTotals(4, 0)})
		r.declare("r1")
		r.do(TaskGiven{"v2", "r1", "Thanh tra Bộ", "", ""}, DecisionMade{"d2", "Ghi nhầm"},
			TaskGiven{"v3", "d2", "Thanh tra Bộ", "", ""}, DecisionStruck{"d2", "Nhầm"}, Closed{})
	},
	"every-carried-help": func(r *harness) {
		d := NewAction{"f1", "Thứ trưởng", "Đổi mới nội dung", "Văn phòng Bộ", ""}
		r.do(Created{defaultSetup()},
			FollowUpsCarried{[]CarriedFollowUp{{NewAction: d, Origin: "Hội nghị năm 2019", With: "Thanh tra Bộ"}}})
	},
	"every-help": func(r *harness) {
		d := NewAction{"v1", "Thứ trưởng", "Đổi mới nội dung", "Văn phòng Bộ", ""}
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, ActionGiven{d, "Thanh tra Bộ"},
			ActionChanged{d, "Các đơn vị"},
			ActionChanged{NewAction: d})
		r.undo()
		r.do(Closed{})
	},
	"every-list": func(r *harness) { // an import that takes several events
		s := defaultSetup()
		s.Units = s.Units[:1]
		r.do(Created{s},
			RosterImported{Units: []RosterUnit{{ID: "u2", Name: "Vụ Tổ chức cán bộ", Phone: "0912 345 678"}}})
		r.do(RosterImported{Units: []RosterUnit{{"u3", "Vụ Hợp tác quốc tế", Person{}, "", "", ""}}, With: true})
		r.undo()
		r.redo()
	},
	"every-bracket": func(r *harness) { // a name that the list had with a bracket
		r.do(Created{defaultSetup()})
		r.do(RosterImported{Units: []RosterUnit{{ID: "u9", Name: "Lê Văn Mít", Bracket: "Hòa Tây"}}})
	},
	"every-restored-action": func(r *harness) { // a deleted action that returns to its place
		action := func(id ID) EntryEdit {
			wording := EntryWording{Lines: []string{"Việc " + string(id)}, Fact: Fact{Text: "Việc"}}
			return EntryEdit{ActionKey(id), wording}
		}
		order := []SectionOrder{{ItemSection("i1"), []EntryKey{ActionKey("a"), ActionKey("b")}}}
		r.do(Created{defaultSetup()}, ItemBegun{"i1"},
			MinutesEdited{Entries: []EntryEdit{action("a"), action("b")}, Orders: order},
			MinutesEdited{Entries: []EntryEdit{{ActionKey("a"), EntryWording{Fact: Fact{Removed: true}}}}},
			MinutesEdited{Entries: []EntryEdit{action("a")}, RestoresPlaces: true})
	},
	"every-choice": func(r *harness) { // a choice between things
		setup := defaultSetup()
		site := NewElection{ID: "site", Name: "Địa điểm", Rule: setup.Elections[0].Rule, For: Options}
		r.do(Created{setup}, ElectionAdded{site})
		r.do(Nominated{Election: site.ID, ID: "n1", Name: "Góc vườn phía bắc"})
	},
	"every-counted-heads": func(r *harness) { // next year's heads, chosen by a show of hands
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, everyonePresent)
		r.do(HeadsAnnounced{Heads{
			ID: "h1", Year: 2021, Head: Person{Name: "Văn phòng Bộ"}, Agreed: true,
			Hands: &HeadsHands{Voters: 5, For: 3, Against: 1, Abstaining: 1},
		}})
	},
	"every-entry": func(r *harness) { // registrations that are imported with a member list
		r.do(Created{defaultSetup()}, RosterImported{Units: []RosterUnit{{ID: "u9", Name: "Báo Pháp luật"}}})
		r.do(Registered{[]NewRegistration{{"q1", "flag", "u9", ""}}, true})
		r.undo()
		r.redo()
	},
	"every-machine": func(r *harness) { // two machines write the record
		r.do(Created{defaultSetup()})
		r.useMachine("laptop-1")
		r.do(ItemBegun{"i1"}, UnitsMarked{[]ID{"u1"}, Present}, UnitsMarked{[]ID{"u2"}, Present})
		r.useMachine("laptop-2")
		r.do(ItemNoted{"i1", "Đủ thành phần"})
		r.undoAt("laptop-1") // this keeps the note
		r.undoAt("laptop-2")
		r.redo()
	},
	"loose-recount": func(r *harness) { // the second count reads the pile from the other end
		r.do(Created{defaultSetup()}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.now = plannedStart
		r.do(ItemBegun{"i1"}, Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}},
			Nominated{"flag", NewNominee{ID: "n2", Unit: "u2"}}, NominationsClosed{"flag"})
		r.do(RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4})
		r.enterPapers("r1", "1. 11 .1 ..")
		r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B", Loose: true})
		r.recountPapers(".. .1 11 11")
		r.do(RecountEnded{"r1"},
			DifferenceSettled{Round: "r1", Paper: 1, Marks: parseMarks(r.t, "1."), Reason: "Xem lại phiếu"})
		r.declare("r1")
		r.do(Closed{})
	},
	"every-ballot": func(r *harness) { // the events store the candidates
		s := defaultSetup()
		s.Elections[0].Rule.Ties = Ways()
		r.do(Created{s}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.do(Nominated{"flag", NewNominee{ID: "n1", Unit: "u1"}},
			Nominated{"flag", NewNominee{ID: "n2", Name: "Trần Thị B"}})
		r.do(NominationsClosed{"flag"}, RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4})
		r.enterPapers("r1", "1. 1. 1. 1.")
		r.declare("r1")
		r.do(RoundOpened{ID: "r2", Election: "flag", Reason: "Còn một chỉ tiêu"}, PapersIssued{Round: "r2", Issued: 4})
		r.enterPapers("r2", "1 1 1 .")
		r.declare("r2")
		r.addUnopposedElection()
		r.do(UnopposedDeclared{ID: "r3", Election: "head"}, Closed{})
	},
	"every-answer": func(r *harness) {
		motion := Rule{Method: RollCallVote, Rule: tally.Default(tally.Present)}
		r.do(Created{defaultSetup()}, ItemBegun{"i1"}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
		r.do(RoundOpened{ID: "r1", Question: "Thông qua báo cáo", Rule: &motion})
		r.do(AnswerGiven{"r1", "u1", "r1", tally.Agree}, AnswerGiven{"r1", "u2", "r1", tally.None},
			AnswerGiven{"r1", "u2", "r1", tally.Disagree})
		r.declare("r1")
	},
}

// goldenLines returns the encoded events of the named stored record.
func goldenLines(t testing.TB, name string) [][]byte {
	t.Helper()
	raw, err := os.ReadFile(filepath.Join("testdata", name+".jsonl"))
	if err != nil {
		t.Fatal(err)
	}
	return bytes.Split(bytes.TrimSuffix(raw, []byte("\n")), []byte("\n"))
}

func TestFold_ReplaysGoldenRecords(t *testing.T) {
	seen := map[string]bool{}
	for name, story := range goldenRecords {
		if *update {
			writeRecord(t, name, story)
		}
		var events []Event
		for _, line := range goldenLines(t, name) {
			e, err := DecodeEvent(line)
			if err != nil {
				t.Fatalf("%s: %v", name, err)
			}
			seen[e.Kind] = true
			events = append(events, e)
		}
		m, err := Fold(events)
		if err != nil {
			t.Fatalf("%s: after event %d: %v", name, m.Head().Seq, err)
		}
		got, file := summarizeState(m), filepath.Join("testdata", name+".txt")
		if *update {
			if err := os.WriteFile(file, []byte(got), 0o644); err != nil {
				t.Fatal(err)
			}
		}
		if want, err := os.ReadFile(file); err != nil || got != string(want) {
			t.Errorf("%s folds to\n%s\nwant\n%s (%v)", name, got, want, err)
		}
	}
	for _, kind := range Kinds() {
		if !seen[kind] {
			t.Errorf("no record holds %s: add one to goldenRecords, and run go test ./meeting -update", kind)
		}
	}
}

func writeRecord(t *testing.T, name string, story func(r *harness)) {
	t.Helper()
	file := filepath.Join("testdata", name+".jsonl")
	if _, err := os.Stat(file); err == nil {
		return
	}
	r := newHarness(t)
	story(r)
	var out bytes.Buffer
	for _, e := range r.events {
		out.Write(append(e.Encode(), '\n'))
	}
	if err := os.WriteFile(file, out.Bytes(), 0o644); err != nil {
		t.Fatal(err)
	}
}

// recordBasicEvents records a short conference that uses each of the original
// event types.
func recordBasicEvents(r *harness) {
	info := defaultSetup().Info
	info.Place = "Hội trường tầng 10"
	r.do(Created{defaultSetup()}, InfoChanged{Info: info})
	r.do(UnitAdded{NewUnit{ID: "u6", Name: "Văn phòng Đảng - Đoàn thể"}},
		UnitChanged{NewUnit{ID: "u6", Name: "Văn phòng Đảng – Đoàn thể"}}, UnitRemoved{"u6"})
	r.do(UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present}, UnitsMarked{[]ID{"u5"}, Excused})
	r.do(SubstituteNamed{"u2", Person{"bà", "Nguyễn Thị C", "Phó Vụ trưởng"}, "Giấy uỷ quyền số 05"})
	r.do(GuestAdded{Guest{"g3", Person{Name: "Phan Chí Hiếu", Office: "Thứ trưởng"}}, ""}, GuestMoved{"g3", "g1"},
		GuestRemoved{"g1"})
	r.do(OfficerAdded{Officer{"o3", Teller, Person{Office: "Đại diện Vụ Tổ chức cán bộ"}}}, OfficerRemoved{"o1"})
	r.do(GuestChanged{
		Guest{"g3", Person{Honorific: "đồng chí", Name: "Phan Chí Hiếu", Office: "Thứ trưởng Bộ Tư pháp"}},
	})
	r.do(OfficerChanged{Officer{"o3", Teller, Person{Office: "Đại diện Thanh tra Bộ"}}}, OfficerMoved{"o3", "o2"})

	r.do(ItemInserted{NewItem{ID: "i5", Name: "Văn nghệ", Type: Other, Minutes: 5}, "i1", true}, ItemMoved{"i5", "i2"},
		ItemSkipped{"i5", "Hết giờ"})
	r.do(ItemChanged{NewItem{ID: "i2", Name: "Báo cáo tổng kết", Type: Report, Who: "Trưởng Cụm", Minutes: 25}})
	r.doAt(13, 40, ItemBegun{"i1"})
	r.do(Retimed{r.m.Head().Seq, clock(13, 35)}, ItemFinished{"i1"}, ItemBegun{"i3"},
		ItemNoted{"i3", "Có 2 ý kiến:\n- một;\n- hai."})

	r.do(SpeechQueued{
		NewSpeech{ID: "s1", Unit: "u1", Speaker: "Đại diện Văn phòng Bộ", Topic: "Phong trào", Seconds: 300},
	})
	r.do(SpeechQueued{NewSpeech{ID: "s2", Speaker: "Khách"}}, SpeechMoved{"s2", "s1"}, SpeechWithdrawn{"s2"})
	r.do(SpeechChanged{
		NewSpeech{ID: "s1", Unit: "u1", Speaker: "Chánh Văn phòng Bộ", Topic: "Phong trào", Seconds: 600},
	})
	r.do(SpeechBegun{"s1"}, SpeechPaused{"s1"}, SpeechBegun{"s1"}, SpeechEnded{"s1"},
		SpeechNoted{Speech: "s1", Note: "Tán thành báo cáo."})

	hand := newRule(ShowOfHands, 0)
	r.do(ElectionAdded{NewElection{ID: "t3", Name: "Bằng khen", Rule: hand}})
	hand.Source = "Quy chế của Cụm, Điều 5"
	r.do(ElectionChanged{NewElection{ID: "t3", Name: "Bằng khen", Official: "Bằng khen của Bộ trưởng", Rule: hand}},
		ElectionRemoved{"t3"})
	for i, u := range []ID{"u1", "u2", "u3", "u4"} {
		r.do(Nominated{"flag", NewNominee{ID: ID(fmt.Sprint("n", i+1)), Unit: u, By: "Thanh tra Bộ"}})
	}
	r.do(NominationsClosed{"flag"}, NominationsReopened{Election: "flag"},
		NomineeRuled{"flag", "n4", Ineligible, "Chưa đủ hồ sơ"}, NominationsClosed{"flag"})

	r.do(RoundOpened{ID: "r1", Election: "flag", Written: 1}, PapersIssued{Round: "r1", Issued: 5})
	r.enterPapers("r1", "11. 11. 1.. ..1")
	r.do(PaperSealed{Round: "r1", Marks: parseMarks(r.t, "111"), Spoiled: "rách"},
		PaperCorrected{Round: "r1", Paper: 5, Marks: parseMarks(r.t, "*0."), Reason: "đọc nhầm"})
	r.do(RoundVoided{"r1", "Phát nhầm phiếu"}, RoundOpened{ID: "r2", Election: "flag"},
		PapersIssued{Round: "r2", Issued: 4})
	r.enterPapers("r2", "11. 11. 1.. ..1")
	r.declare("r2")
	motion := MotionRule()
	r.do(RoundOpened{ID: "r3", Question: "Thông qua biên bản", Rule: &motion})
	totals := handTotals(3, 1)
	totals.Names[0].Computed = tally.Agree
	r.do(TotalsEntered{"r3", totals})
	r.declare("r3")

	r.do(DecisionMade{"d1", "Nhất trí chương trình 2021"}, DecisionChanged{"d1", "Thông qua chương trình 2021"},
		DecisionStruck{"d1", "Chờ ý kiến Bộ"})
	r.do(HeadsAnnouncedFirst{
		Heads{
			"h1", 2021,
			Person{"ông", "Bạch Quốc An", "Vụ trưởng"},
			[]Person{{"ông", "Phan Anh Tuấn", "Cục trưởng"}},
			"05/QĐ", "", "Bộ trưởng", false, nil,
		},
	})
	r.do(PledgeSigned{[]ID{"u1", "u2", "u3"}, ""}, PledgeStruck{"u3", "Ghi nhầm"})
	r.do(ActionGiven{NewAction: NewAction{"v1", "Thứ trưởng", "Đổi mới nội dung", "Các đơn vị", ""}})
	r.do(ActionChanged{
		NewAction: NewAction{"v1", "Thứ trưởng", "Đổi mới nội dung, hình thức", "Các đơn vị", "2021-03-31"},
	},
		ActionDone{"v1", true})
	r.do(ActionGiven{NewAction: NewAction{"v2", "Thứ trưởng", "Ghi nhầm", "", ""}}, ActionStruck{"v2"})
	r.do(UnitsMarked{[]ID{"u4"}, Left})
	r.undo()
	r.redo()
	r.do(Closed{}, FormallyCorrected{FormalCorrection{Text: "Số phiếu phát ra là 4", Reason: "Ghi nhầm", By: "Thư ký"}})
}

// summarizeState describes the state of m as text that does not depend on its
// representation in memory.
func summarizeState(m *Meeting) string {
	var b strings.Builder
	printf := func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) }
	printf("%s, %s, %s, %d events, head %s", m.Info.Title, m.Info.Place, m.Phase(), m.Head().Seq, m.Head().Hash)
	if m.Info.Locale != (Locale{}) {
		printf("in %s, %+d minutes from UTC", m.Info.Locale.Language, m.Info.Locale.Offset)
	}
	if m.IsEnteredAfterMeeting() {
		printf("written up, with the times %+v", m.writeUp.given)
	}
	if m.NextDate != (NextDate{}) {
		printf("next meeting %+v", m.NextDate)
	}
	if !m.HouseStyle.Equal(HouseStyle{}) {
		// Older records lack these fields.
		unset := strings.NewReplacer(fmt.Sprintf(" Company:%+v", Company{}), "", " PageHeader:[] PageFooter:[]", "",
			" Terms:[]", "")
		printf("house style %s", unset.Replace(fmt.Sprintf("%+v", m.HouseStyle)))
	}
	printf("%v to %v, planned to %v", m.Began().UTC(), m.ClosedAt.UTC(), m.PlannedEnd().UTC())
	for _, u := range m.Units {
		printf("unit %s %s: %s, %s (%s), moves %d, signed %t %s", u.ID, u.Name, u.Status, u.Attendee(), u.Authority,
			len(u.Moves), u.Signed, u.SignedBy)
	}
	for _, g := range m.Guests {
		printf("guest %s %s", g.ID, g.Person)
	}
	for _, o := range m.Officers {
		printf("%s %s %s", o.Role, o.ID, o.Person)
	}
	for _, it := range m.Items {
		printf("item %s %s (%s, %s): state %d, %v, inserted %t, %s, %q", it.ID, it.Name, it.Type, it.Who, it.State(),
			it.Elapsed(m.ClosedAt), it.Inserted, it.Reason, it.Note)
	}
	for _, s := range m.Speeches {
		printf("speech %s %s: state %d, %v of %v, item %s, %q", s.ID, s.Speaker, s.State(), s.Elapsed(m.ClosedAt),
			s.Limit(), s.Item, s.Note)
	}
	for _, e := range m.Elections {
		printf("title %s %s, closed %t%s", e.ID, e.OnPaper(), e.Closed, ceilingSummary(m, e))
		if p := e.Postponement; p != nil {
			printf("  postponed by %s under %q: %s", p.ID, m.PostponedUnder(p), p.Reason)
		}
		for _, n := range e.Nominees {
			printf("  %s %s, by %s: %s %s", n.ID, m.NomineeName(n), n.By, n.Standing, n.Reason)
			if n.Group.Name != "" {
				printf("    in the group %+v", n.Group)
			}
		}
	}
	for _, r := range m.Rounds {
		printf("round %s %s, no. %d in %s: %s %s %s", r.ID, r.Subject, r.Number, r.Item, r.Method, r.State,
			r.VoidReason)
		printf("  %v of %d, %d present, %d in writing; %d papers; elected %v, %s", r.Candidates, r.Members, r.Present,
			r.Written, len(r.Papers), r.Verdict.Elected, r.Verdict.Status)
		for _, p := range r.Papers {
			marks, _ := p.Marks.MarshalText()
			printf("  paper %d %s %s, mended %d times, invalid: %s", p.Number, marks, p.Spoiled, len(p.Corrections),
				r.Invalid(p))
		}
		for _, n := range r.Verdict.Names {
			printf("  %s: %d agree, %d disagree, %d neither, %d recused; %s of %d, %d needed", n.Name, n.Agree,
				n.Disagree,
				n.None, n.Recused, n.Percent, n.Base, n.Needed)
			if n.Uncounted > 0 {
				printf("  of which %d were not counted", n.Uncounted)
			}
		}
		printVoteDetails(printf, r)
	}
	for _, d := range m.Decisions {
		printf("decision %d %s: round %s, settles %t, heads %t, %s, item %s, struck: %s", d.Number, d.ID, d.Round,
			d.Settles, d.Heads, d.Text, d.Item, d.Struck)
	}
	if h := m.NextHeads(); h != nil {
		printf("heads of %d: %s, %v; %s %s", h.Year, h.Head, h.Deputies, h.Number, h.Signer)
	}
	for _, action := range m.Actions {
		printf("directive %s by %s: %s, %s, due %s, done %t",
			action.ID, action.By, action.Text, action.Owner, action.Due, action.Done)
		if action.Decision != "" {
			printf("it carries out %s, with %s", action.Decision, action.With)
		}
		if action.Origin != "" && action.With != "" {
			printf("it was carried over, with %s", action.With)
		}
	}
	printPreparation(printf, m)
	printOutlineAndEdits(printf, m)
	for _, key := range slices.Sorted(maps.Keys(m.Phrases)) {
		printf("phrase %s: %s", key, m.Phrases[key])
	}
	for _, a := range m.FormalCorrections {
		printf("amendment by %s: %s (%s), after the end %t", a.By, a.Text, a.Reason, a.After)
		for _, c := range a.Of {
			printf("  %s: %q is %q", c.Field, c.Was, c.Now)
		}
	}
	return b.String()
}

// printOutlineAndEdits prints the outline, and the secretary's wording and order.
func printOutlineAndEdits(printf func(string, ...any), m *Meeting) {
	sections := []SectionID{HeadSection, OtherSection, ConclusionsSection, DecisionsSection, EndSection, AnnexSection}
	for _, it := range m.Items {
		sections = append(sections, ItemSection(it.ID))
		if m.HasCustomAgendaNumbering() {
			printf("level %d: %s", it.Level, it.Heading())
		}
	}
	for _, section := range sections {
		if keys := m.EntryOrderInSection(section); len(keys) > 0 {
			printf("section %s: %s", section, keys)
		}
	}
	for _, key := range m.EditedEntryKeys() {
		w := m.Wording(key)
		printf("entry %s: %q, was %q, omitted %t, confirmed %t", key, w.Lines, w.Was, w.Omit, w.Confirmed)
	}
	for _, s := range m.Speeches {
		if s.Markup {
			printf("the note of %s has markup", s.ID)
		}
	}
}

// recordEdits writes, moves, rewords and omits entries of the minutes, and adds
// forgotten business after the close.
func recordEdits(r *harness) {
	report := ItemSection("i2")
	r.do(Created{defaultSetup()}, writeText("t0", ItemSection("i3"), "Câu hỏi gửi trước"), ItemRemoved{"i3"})
	r.do(ItemBegun{"i2"}, writeText("t1", report, "**Số dư** cuối năm:", "| Quỹ | 1.500 |"),
		DecisionMade{"d1", "Mua máy"})
	r.do(MinutesEdited{
		Entries: []EntryEdit{
			{TypedTextKey("t2"), EntryWording{Lines: []string{"- Giao Văn phòng", "+ trong quý I"}}},
			{
				DecisionKey("d1"),
				EntryWording{Lines: []string{"Mua 02 máy"}, Was: []string{"Mua máy."}, Confirmed: true},
			},
			{"head/quorum", EntryWording{Omit: true}},
		},
		Orders: []SectionOrder{{report, []EntryKey{TypedTextKey("t1"), DecisionKey("d1"), TypedTextKey("t2")}}},
	})
	r.undo()
	r.do(writeText("t3", AnnexSection, "Phụ lục", "Danh sách thiết bị"))
	r.redo()
	r.do(Closed{Draft: true}, SpeechAdded{NewSpeech{ID: "s1", Speaker: "Trần Thị B"}, "i2"},
		SpeechNoted{"s1", "- Tán thành", true}, DecisionMade{"d2", "Họp hằng quý"},
		ItemInserted{ID: "i9", Name: "Việc khác", Type: Other})
	r.do(MinutesEdited{Orders: []SectionOrder{{ItemSection("i9"), []EntryKey{DecisionKey("d2"), TypedTextKey("t2")}}}},
		MinutesSigned{})
}

// recordOutline adds levels and labels to the agenda, and changes it during the
// meeting.
func recordOutline(r *harness) {
	r.do(Created{defaultSetup()})
	unnumbered := r.m.CurrentOutlinePayload()
	unnumbered.Unnumbered = true
	r.do(unnumbered)
	r.undo()
	r.do(r.m.IndentItem(r.m.Item("i3")))
	r.do(r.m.RelabelItem(r.m.Item("i1"), "0."))
	r.do(ItemBegun{"i1"}, ItemBegun{"i3"})
	r.do(r.m.InsertItemAfter(r.m.Item("i3"), NewItem{ID: "i9", Name: "Tham luận", Type: Discussion})...)
	r.undo()
	r.redo()
	r.do(r.m.EventToMoveItemDown(r.m.Item("i2")), Closed{})
}

// preparationRecords is the part of goldenRecords for preparing a meeting.
var preparationRecords = map[string]func(r *harness){
	"every-registration": recordRegistrations,
	"every-follow-up":    recordFollowUps,
	"every-preparation":  recordPreparation,
}

func init() { maps.Copy(goldenRecords, preparationRecords) }

// recordScores sets criteria, enters scores and clears one.
func recordScores(r *harness) {
	r.do(Created{defaultSetup()}, CriteriaSet{Criteria: sampleCriteria()[:1]}, CriteriaSet{Criteria: sampleCriteria()})
	r.do(ScoresEntered{Scores: []Score{
		{"u1", "c1", SelfScored, pointsPtr(9500)},
		{"u1", "c1", CrossChecked, pointsPtr(9275)},
		{"u1", "c2", SelfScored, pointsPtr(500)},
		{"u2", "c1", SelfScored, pointsPtr(9000)},
		{"u2", "c3", CrossChecked, pointsPtr(150)},
		{"u3", "c1", SelfScored, pointsPtr(9775)},
		{"u4", "c1", SelfScored, pointsPtr(9999)},
	}})
	r.do(ItemBegun{"i1"}, ScoresEntered{Scores: []Score{{"u4", "c1", SelfScored, nil}}}, Closed{})
}

// recordRegistrations fills a register and nominates those who remain in it.
func recordRegistrations(r *harness) {
	r.do(Created{defaultSetup()}, Registered{Registrations: []NewRegistration{
		{"q1", "flag", "u1", ""},
		{"q2", "flag", "u2", ""},
		{"q3", "flag", "u3", "Phòng Tổ chức"},
		{"q4", "flag", "", "Trần Thị B"},
		{"q5", "state", "u1", ""},
	}})
	r.do(RegistrationRuled{"q1", true, "Chưa đủ hồ sơ"}, RegistrationRuled{"q2", true, "chưa đủ hồ sơ."},
		RegistrationRuled{"q1", false, "Đã bổ sung"})
	r.do(RegistrationRemoved{"q5"}, ItemBegun{"i1"})
	r.do(NominatedAll{"flag", []NewNominee{{"n1", "u1", "", ""}, {"n2", "", "Phòng Tổ chức, Vụ Hợp tác quốc tế", ""}}},
		Closed{})
}

// recordFollowUps reviews actions from earlier meetings and assigns new ones.
func recordFollowUps(r *harness) {
	s := defaultSetup()
	s.Items[1].Type = FollowUp
	r.do(Created{s}, FollowUpsCarried{[]CarriedFollowUp{
		{
			NewAction{"f1", "Thứ trưởng", "Đổi mới nội dung", "Các đơn vị", "2020-03-31"},
			"Hội nghị năm 2019",
			false, false, "",
			Mentions{},
		},
		{
			NewAction{"f2", "", "Xây 02 nhà tình nghĩa", "Văn phòng Bộ", "Quý II năm 2020"},
			"Hội nghị năm 2019",
			true, true, "",
			Mentions{},
		},
		{NewAction{"f3", "", "Ghi nhầm", "", ""}, "Hội nghị năm 2018", false, false, "", Mentions{}},
	}})
	r.do(ActionDone{"f1", true}, ActionStruck{"f3"},
		PledgeGiven{NewAction{"f4", "", "Hoàn thành 100% nhiệm vụ", "Các đơn vị", "2021-12-31"}})
	r.do(ItemBegun{"i2"},
		ActionGiven{NewAction: NewAction{"f5", "Thứ trưởng", "Khen thưởng thực chất", "", ""}},
		PledgeGiven{NewAction{"f6", "", "Tiết kiệm", "", ""}})
	r.do(ActionChanged{NewAction: NewAction{"f6", "", "Tiết kiệm 10%", "Văn phòng Bộ", ""}}, Closed{})
}

// recordPreparation imports a member list and names the organisation's heads.
func recordPreparation(r *harness) {
	s := defaultSetup()
	s.Units = s.Units[:2]
	r.do(Created{s}, RosterImported{Units: []RosterUnit{
		{"u2", "Vụ Tổ chức cán bộ", Person{"bà", "Nguyễn Thị C", "Phó Vụ trưởng"}, "0912 345 678", "", ""},
		{"u3", "Vụ Hợp tác quốc tế", Person{}, "", "", ""},
		{"u4", "Thanh tra Bộ", Person{Office: "Chánh Thanh tra"}, "024 1080", "", ""},
	}})
	r.do(ClusterHeadsNamed{
		ClusterHeads{
			Person{"ông", "Bạch Quốc An", "Vụ trưởng"},
			[]Person{{"ông", "Phan Anh Tuấn", "Cục trưởng"}, {Office: "Chánh Thanh tra"}},
		},
	})
	r.do(ItemBegun{"i1"}, RosterImported{
		Units: []RosterUnit{{"u3", "Vụ Hợp tác quốc tế", Person{Name: "Lê D"}, "024 1081", "", ""}},
	})
	r.do(ClusterHeadsNamed{}, ClusterHeadsNamed{ClusterHeads{Person{"ông", "Bạch Quốc An", "Vụ trưởng"}, nil}},
		Closed{})
}

// printPreparation prints the scores, register, carried-over actions, telephone
// numbers and heads of m, if it has any.
func printPreparation(printf func(string, ...any), m *Meeting) {
	for _, c := range m.Criteria {
		printf("criterion %s %s %q, at most %s", c.ID, c.Name, c.Kind, c.Max)
	}
	for _, r := range m.Ranking() {
		own, _ := m.SelfTotal(r.Unit.ID)
		printf("rank %d %s: %s, tied %t, %s by itself", r.Rank, r.Unit.ID, r.Total, r.Tied, own)
	}
	for _, q := range m.Register {
		printf("registered %s for %s: %s, struck %t, %s", q.ID, q.Election, m.RegisteredName(q), q.Struck, q.Reason)
	}
	for _, a := range m.FollowUps() {
		if a.Item == "" {
			printf("to follow up %s, of %q, pledge %t, done %t", a.ID, a.Origin, a.Pledge, a.Done)
		}
	}
	for _, u := range m.Units {
		if u.Phone != "" {
			printf("call %s: %s", u.ID, u.Phone)
		}
	}
	if h := m.ClusterHeads; h != nil {
		printf("heads of this year: %s, %v", h.Head, h.Deputies)
	}
}

// recordCountMethods votes by every method. It covers a tie settled by lot, a
// second count, a show of hands with a recusal, a roll call with a changed
// answer, seats left open, and a consensus.
func recordCountMethods(r *harness) {
	s := defaultSetup()
	s.Elections[0].Rule.Sealed, s.Elections[0].Rule.Ties = true, []Way{RunOff, Lot}
	s.Elections[0].Ceiling = Ceiling{tally.Fraction{Num: 1, Den: 5}, "Nghị định 91/2017/NĐ-CP"}
	called := newRule(RollCallVote, 1)
	called.Recuse = true
	hand := newRule(ShowOfHands, 2)
	hand.Recuse = true
	s.Elections = append(s.Elections,
		NewElection{ID: "head", Name: "Trưởng Cụm", Rule: called, Office: HeadOffice},
		NewElection{ID: "deputy", Name: "Phó Trưởng Cụm", Rule: newRule(Consensus, 1), Office: DeputyOffice},
		NewElection{ID: "merit", Name: "Bằng khen", Rule: hand})
	r.do(Created{s}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	r.now = plannedStart
	r.do(ItemBegun{"i3"})
	for _, n := range []struct{ election, id, unit ID }{
		{"flag", "n1", "u1"},
		{"flag", "n2", "u2"},
		{"flag", "n3", "u3"},
		{"head", "n4", "u1"},
		{"head", "n5", "u2"},
		{"deputy", "n6", "u3"},
		{"merit", "n7", "u3"},
		{"merit", "n8", "u4"},
	} {
		r.do(Nominated{n.election, NewNominee{ID: n.id, Unit: n.unit}})
	}
	r.do(NominationsClosed{"flag"}, NominationsClosed{"head"}, NominationsClosed{"deputy"}, NominationsClosed{"merit"})

	r.do(RoundOpened{ID: "r1", Election: "flag"}, PapersIssued{Round: "r1", Issued: 4})
	r.enterPapers("r1", "11. 11. 1.1 1.1")
	r.do(RecountBegun{Round: "r1", Teller: "Trần Thị B"})
	r.recountPapers("11. 1.1 1.1 1.1 1..")
	r.do(RecountEnded{"r1"}, DifferenceSettled{Round: "r1", Paper: 5, Absent: true, Reason: "Nhập hai lần"})
	r.do(DifferenceSettled{Round: "r1", Paper: 2, Marks: parseMarks(r.t, "11."), Reason: "Xem lại phiếu"})
	r.declare("r1")
	r.do(RoundSettled{
		ID:        "d1",
		Round:     "r1",
		Way:       Lot,
		Chosen:    []ID{"n3"},
		Reason:    "Bằng phiếu sau vòng 1",
		Witnesses: "Tổ kiểm phiếu",
	})
	r.do(NominationsClosed{"state"}, RoundOpened{ID: "r2", Election: "state"}, PapersIssued{Round: "r2", Issued: 4})
	r.enterPapers("r2", "1. .. .. ..")
	r.declare("r2")
	r.do(RoundSettled{ID: "d2", Round: "r2", Way: LeaveOpen, Reason: "Không đơn vị nào đủ phiếu"})

	r.do(RoundOpened{ID: "r3", Election: "head"})
	r.do(VoteCast{"r3", "u1", parseMarks(r.t, ".1")}, VoteCast{"r3", "u2", parseMarks(r.t, "1.")},
		VoteCast{"r3", "u3", parseMarks(r.t, "10")}, VoteCast{"r3", "u4", parseMarks(r.t, "01")})
	r.do(VoteCast{"r3", "u4", parseMarks(r.t, "10")})
	r.declare("r3")
	r.do(RoundOpened{ID: "r4", Election: "deputy"}, ConsensusAsked{"r4", true})
	r.declare("r4")

	r.do(RoundOpened{ID: "r5", Election: "merit"})
	r.do(TotalsEntered{"r5", tally.Totals{Returned: 4, Valid: 4, Names: []tally.Votes{
		{Agree: 3, Recused: 1}, {Agree: 1, Disagree: 2, Recused: 1, Computed: tally.Disagree},
	}}})
	r.declare("r5")
	r.do(RoundVoided{"r5", "Đếm sót"}, Closed{})
}

// recordVoterChanges has members arrive and leave while votes are open.
func recordVoterChanges(r *harness) {
	call := newRule(RollCallVote, 1)
	s := defaultSetup()
	s.Elections = append(s.Elections, NewElection{ID: "head", Name: "Trưởng Cụm", Rule: call, Office: HeadOffice})
	mark := func(status Status, units ...ID) UnitsMarked { return UnitsMarked{units, status} }
	r.do(Created{s}, mark(Present, "u1", "u2", "u3", "u4", "u5"))
	r.now = plannedStart
	r.do(ItemBegun{"i3"})
	for _, n := range []struct{ election, id, unit ID }{
		{"flag", "n1", "u1"}, {"flag", "n2", "u2"}, {"flag", "n3", "u3"}, {"head", "n4", "u1"}, {"head", "n5", "u2"},
	} {
		r.do(Nominated{n.election, NewNominee{ID: n.id, Unit: n.unit}})
	}
	r.do(NominationsClosed{"flag"}, NominationsClosed{"head"})

	r.do(openMotion("r1", ShowOfHands), mark(Left, "u5"), TotalsEntered{"r1", handTotals(2, 2)})
	r.declare("r1")
	r.do(openMotion("r2", Consensus), mark(Present, "u5"), ConsensusAsked{"r2", true}, mark(Left, "u4"))
	r.declare("r2")
	r.do(RoundOpened{ID: "r3", Election: "head"}, AnswerGiven{"r3", "u1", "n4", tally.Agree},
		AnswerGiven{"r3", "u2", "n4", tally.Agree})
	r.do(mark(Left, "u2", "u3"), mark(Present, "u4"), AnswerGiven{"r3", "u4", "n4", tally.Disagree},
		AnswerGiven{"r3", "u5", "n4", tally.None})
	r.do(AnswerGiven{"r3", "u1", "n5", tally.Disagree}, AnswerGiven{"r3", "u4", "n5", tally.Disagree},
		AnswerGiven{"r3", "u5", "n5", tally.Agree})
	r.declare("r3")
	r.do(mark(Present, "u2"), RoundOpened{ID: "r4", Election: "flag"}, PapersIssued{Round: "r4", Issued: 4},
		mark(Present, "u3"),
		PaperHanded{"r4", "u3"}, mark(Left, "u1"))
	r.enterPapers("r4", "11. 11. 1.1 1.1")
	r.declare("r4")
	r.do(Closed{})
}

// printVoteDetails prints the details of r other than its ballot papers and
// result.
func printVoteDetails(printf func(string, ...any), r *Round) {
	if s := r.Second; s != nil {
		printf("  counted again by %s: %d papers, ended %t, %d differences", s.Teller, len(s.Papers), s.Ended,
			len(r.Differences()))
	}
	for _, v := range r.Votes {
		text, _ := v.Marks.MarshalText()
		printf("  called %s: %s, changed %d times", v.Unit, text, v.Changes)
	}
	if r.Follows {
		printf("  %v vote, %v left", r.Electorate, r.Left)
	}
	if r.Consensus != nil {
		printf("  all agree: %t", *r.Consensus)
	}
	if r.Motion != (Motion{}) {
		printf("  moved by %s, seconded by %s; amends %s: %s", r.Mover, r.Seconder, r.Amends, r.Reads)
	}
	if r.IsMotion() && r.Subject != r.AsMoved {
		printf("  moved as: %s", r.AsMoved)
	}
	if r.Until != "" {
		printf("  put off to %s", r.Until)
	}
	if r.Cast != nil {
		printf("  the Chair's casting vote: %t", *r.Cast)
	}
	if r.RatesEveryCandidate() {
		printf("  levels %q, decided %v", r.GradeNameOfEachCandidate(), r.gradesMeetingGaveCandidates())
	}
	if s := r.Settlement; s != nil {
		printf("  settled by %s: %v, %s (%s)", s.Way, s.Names, s.Reason, s.Witnesses)
	}
}

func ceilingSummary(m *Meeting, e *Election) string {
	winners, of, above := m.AboveCeiling(e, 0)
	if of == 0 {
		return ""
	}
	return fmt.Sprintf(", %d of %d at most %d/%d: passed %t", winners, of, e.Ceiling.Share.Num, e.Ceiling.Share.Den,
		above)
}

// recordMotions amends a motion before it is carried, and covers every other
// outcome of a motion.
func recordMotions(r *harness) {
	s := defaultSetup()
	s.Elections = append(s.Elections,
		NewElection{ID: "head", Name: "Trưởng Cụm", Rule: newRule(SecretPapers, 1), Office: HeadOffice})
	r.do(Created{s}, UnitsMarked{[]ID{"u1", "u2", "u3", "u4"}, Present})
	r.now = plannedStart
	r.do(ItemBegun{"i3"})
	by := MotionRule()
	by.Ties = []Way{ChairWay}
	moved := func(id ID, text string, m Motion) RoundOpened {
		return RoundOpened{ID: id, Question: text, Rule: &by, Motion: m}
	}
	r.do(moved("m1", "Mua 02 máy tính", Motion{Mover: "Văn phòng Bộ", Seconder: "Thanh tra Bộ"}))
	r.do(moved("m2", "thay “02” bằng “03”", Motion{Mover: "Thanh tra Bộ", Amends: "m1", Reads: "Mua 03 máy tính"}),
		TotalsEntered{"m2", handTotals(3, 1)})
	r.declare("m2")
	r.do(moved("m3", "thay “03” bằng “04”", Motion{Amends: "m1", Reads: "Mua 04 máy tính"}),
		TotalsEntered{"m3", handTotals(2, 2)}, CastingVoteGiven{"m3", false})
	r.declare("m3")
	r.do(TotalsEntered{"m1", handTotals(2, 2)}, CastingVoteGiven{"m1", true})
	r.declare("m1")
	r.do(moved("m4", "Đổi tên Cụm", Motion{}), MotionLeft{"m4", Dropped, ""}, moved("m5", "Sửa quy chế", Motion{}),
		MotionLeft{"m5", PutOff, "Quý I năm 2021"})
	r.do(moved("m6", "Cảm ơn Tổ kiểm phiếu", Motion{}), ConsensusAsked{"m6", true})
	r.declare("m6")
	r.do(Nominated{"head", NewNominee{ID: "n1", Unit: "u1"}}, NominationsClosed{"head"},
		UnopposedDeclared{ID: "r1", Election: "head"}, Closed{})
}

// TestEventVersions_AcceptNoNewValues checks the values that each enumerated
// field accepts, such as a status or agenda part, against testdata/words.txt.
// An older program cannot read a new value, so one requires a new event
// version.
//
// With -update, versions that are not listed yet are added. Listed ones never
// change.
func TestEventVersions_AcceptNoNewValues(t *testing.T) {
	file := filepath.Join("testdata", "words.txt")
	listed, versions := map[string]string{}, map[string]bool{}
	raw, _ := os.ReadFile(file)
	for line := range strings.Lines(string(raw)) {
		field, words, _ := strings.Cut(strings.TrimSpace(line), ": ")
		listed[field], versions[eventKindOf(field)] = words, true
	}
	for field, words := range acceptedEnumValues(t) {
		if *update && !versions[eventKindOf(field)] {
			listed[field] = words
		} else if listed[field] != words {
			t.Errorf("%s accepts %s\nwant %s\n"+
				"A new value needs a new event version, and a new part `addedLater: true`. Never remove a value.",
				field, words, listed[field])
		}
	}
	if *update {
		var out strings.Builder
		for _, field := range slices.Sorted(maps.Keys(listed)) {
			fmt.Fprintf(&out, "%s: %s\n", field, listed[field])
		}
		if err := os.WriteFile(file, []byte(out.String()), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// eventKindOf returns the event type of a field path: "units-marked/1" for
// "units-marked/1 status".
func eventKindOf(field string) string { return strings.Fields(field)[0] }

// acceptedEnumValues returns the values that each enumerated field accepts,
// keyed by field path. It finds them by trying every constant of the field's
// type in every event of the golden records.
func acceptedEnumValues(t *testing.T) map[string]string {
	t.Helper()
	words, taken := stringConstantsByType(t, "*.go", "tally/*.go"), map[string][]string{}
	for name := range goldenRecords {
		m := &Meeting{}
		for _, line := range goldenLines(t, name) {
			e, err := DecodeEvent(line)
			if err != nil {
				t.Fatal(err)
			}
			b, err := DecodeBody(e)
			if err != nil {
				t.Fatal(err)
			}
			body := reflect.New(reflect.TypeOf(b)).Elem()
			body.Set(reflect.ValueOf(b))
			walkEnumFields(body, e.Kind, func(field string, word reflect.Value) {
				known, was := words[word.Type().String()], word.String()
				if len(known) == 0 {
					return // a string type without constants
				}
				defer word.SetString(was)
				isTaken := func(w string) bool {
					word.SetString(w)
					b, _ := body.Interface().(Body)
					return b.Kind() == e.Kind && !errors.Is(asVersionError(e, m.checkCanApplyOnLoad(b, e.Occurred)),
						ErrUnknownKind)
				}
				if isTaken("no-such-word") {
					t.Errorf("%s takes any word", field)
				}
				for _, w := range known {
					if isTaken(w) && !slices.Contains(taken[field], strconv.Quote(w)) {
						taken[field] = append(taken[field], strconv.Quote(w))
					}
				}
			})
			if err := m.Apply(e); err != nil {
				t.Fatal(err)
			}
		}
	}
	out := map[string]string{}
	for field, list := range taken {
		out[field] = strings.Join(slices.Sorted(slices.Values(list)), " ")
	}
	return out
}

// walkEnumFields calls visit with the path and value of each field in v that
// has a named string type other than ID. The path consists of JSON keys. In a
// slice it visits only the first element.
func walkEnumFields(v reflect.Value, path string, visit func(field string, word reflect.Value)) {
	switch v.Kind() {
	case reflect.Struct:
		for i := range v.NumField() {
			if f := v.Type().Field(i); f.IsExported() {
				walkEnumFields(v.Field(i), strings.TrimSpace(path+" "+string(FieldOf(f))), visit)
			}
		}
	case reflect.Pointer:
		if !v.IsNil() {
			walkEnumFields(v.Elem(), path, visit)
		}
	case reflect.Slice:
		if v.Len() > 0 {
			walkEnumFields(v.Index(0), path, visit)
		}
	case reflect.String:
		if v.Type() != reflect.TypeFor[ID]() && v.Type() != reflect.TypeFor[string]() {
			visit(path, v)
		}
	}
}

// stringConstantsByType returns the values of the typed string constants in the
// files that match patterns. Reading the source ensures that none is forgotten.
func stringConstantsByType(t *testing.T, patterns ...string) map[string][]string {
	t.Helper()
	words := map[string][]string{}
	for _, pattern := range patterns {
		files, _ := filepath.Glob(pattern)
		for _, file := range files {
			source, err := parser.ParseFile(token.NewFileSet(), file, nil, 0)
			if err != nil {
				t.Fatal(err)
			}
			ast.Inspect(source, func(n ast.Node) bool {
				constant, ok := n.(*ast.ValueSpec)
				if !ok || len(constant.Values) != 1 {
					return true
				}
				of, typed := constant.Type.(*ast.Ident)
				if value, ok := constant.Values[0].(*ast.BasicLit); ok && typed && value.Kind == token.STRING {
					word, _ := strconv.Unquote(value.Value) // the parser has validated it
					name := source.Name.Name + "." + of.Name
					words[name] = append(words[name], word)
				}
				return true
			})
		}
	}
	return words
}

// TestApply_ReportsUnknownContentAsNewerVersion checks that an unknown field,
// value or type in an event with a valid hash is not reported as damage.
func TestApply_ReportsUnknownContentAsNewerVersion(t *testing.T) {
	for kind, body := range map[string]string{
		"item-begun/1":    `{"item":"i3","room":"A2"}`,
		"item-begun/2":    `{"item":"i3"}`,
		"item-inserted/1": `{"id":"i9","name":"Ăn trưa","part":"lunch","who":"","minutes":60,"before":"","planned":false}`,
		"nominee-ruled/1": `{"title":"flag","nominee":"n1","standing":"tall","reason":""}`,
		"round-opened/3": `{"id":"r9","question":"?","rule":{"method":"by-post","base":"present","threshold":"1/2","strict":true,"quota":0,` +
			`"marks":0,"blank":"valid","both":"paper","sealed":false,"recuse":false,"ties":null,"source":""},"written":0,"reason":""}`,
	} {
		r := newHarnessAt(t, "idle")
		e := Event{At: r.now, Occurred: r.now, Seat: SecretarySeat, Kind: kind, Body: []byte(body)}.Seal(r.m.Head())
		if err := r.m.Apply(e); !errors.Is(err, ErrUnknownKind) {
			t.Errorf("%s: %v", kind, err)
		}
		e.Body = []byte(strings.Replace(body, "}", " }", 1))
		if err := r.m.Apply(e); !errors.Is(err, ErrChain) {
			t.Errorf("%s, changed since: %v", kind, err)
		}
	}
}
