package roster_test

import (
	"errors"
	"strconv"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/meeting/roster"
)

// describeList imports list into a meeting of people or of organisations. It
// returns each member with its details, then each skipped column that the user
// must check.
func describeList(t *testing.T, list string, people bool) string {
	t.Helper()
	s := newSheet(splitRows(list)...)
	s.File = "list"
	r, err := roster.Find([]roster.Sheet{s}, "")
	if err != nil {
		return err.Error()
	}
	setup := r.Fit(meeting.Setup{Info: meeting.Info{Settings: meeting.Settings{Persons: people}}})
	p := roster.NewPlan(&meeting.Meeting{Info: setup.Info}, r, func() string { return "x" })
	var parts []string
	for _, e := range p.Entries {
		part := e.Unit
		for _, detail := range []string{e.Representative.Name, e.Representative.Office, e.Phone} {
			if detail != "" {
				part += "/" + detail
			}
		}
		parts = append(parts, part)
	}
	for _, c := range p.LeftOut {
		parts = append(parts, c.Title+"? "+string(c.Why))
	}
	if p.Left() != nil && len(p.LeftOut) == 0 {
		parts = append(parts, p.Left().Error())
	}
	return strings.Join(parts, " | ")
}

func checkLists(t *testing.T, people bool, cases map[string]string) {
	t.Helper()
	for list, want := range cases {
		if got := describeList(t, list, people); got != want {
			t.Errorf("%q:\n got %s\nwant %s", list, got, want)
		}
	}
}

const bothNames = "Alma Reed | Boris Quill"

func TestNewPlan_FindsNamesUnderAnyHeading(t *testing.T) {
	cases := map[string]string{
		"Plot;Name\n12;Alma Reed\n14a;Boris Quill":                            bothNames,
		"Plot;Holder\n12;Alma Reed\n14;Boris Quill":                           bothNames,
		"Flat;Full name\n1A;Alma Reed\n1B;Boris Quill":                        bothNames,
		"Member;Holder\n1041;Alma Reed\n1077;Boris Quill":                     bothNames,
		"Ward;Councillor\nNorth;Alma Reed\nSouth;Boris Quill":                 "Alma Reed/North | Boris Quill/South",
		"Seat;Councillor\nElm Hill;Alma Reed\nOld Mill;Boris Quill":           bothNames,
		"Our people\nAs elected\nWho;Since\nAlma Reed;2019\nBoris Quill;2021": bothNames,
		"Who;Seat\nAlma Reed;a\nVacant;b\nBoris Quill;c":                      "Alma Reed | Vacant | Boris Quill",
		"Who;Job\nAlma Reed;Member\nBoris Quill;Member\nAnn Roy;Chair":        bothNames + " | Ann Roy",
		"Ann Roy;Chair\nBen Day;Clerk\nSam Fox;Treasurer":                     "Ann Roy/Chair | Ben Day/Clerk | Sam Fox/Treasurer",
		"STT;Thí Sinh;Quê\n1;Lê Văn Một;Nam Định\n2;Trần Thị Hai;Bắc Ninh":    "Lê Văn Một | Trần Thị Hai",
	}
	for _, heading := range []string{"Name of Students", "Trustee", "Director", "Delegate", "Board Member"} {
		cases[heading+";Role\nAlma Reed;Chair\nBoris Quill;Clerk"] = "Alma Reed/Chair | Boris Quill/Clerk"
	}
	checkLists(t, true, cases)
}

func TestNewPlan_FindsNumbersAndAddressesUnderAnyHeading(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Name;Ring\nAlma Reed;07700 900001\nBoris Quill;(202) 555-0143":      "Alma Reed/07700 900001 | Boris Quill/(202) 555-0143",
		"Name;Number\nAlma Reed;07700 900001\nBoris Quill;07700 900002":      "Alma Reed/07700 900001 | Boris Quill/07700 900002",
		"Name;Liên hệ\nAlma Reed;a@example.org\nBoris Quill;b@example.org":   bothNames,
		"Name;Căn cước\nAlma Reed;001099000001\nBoris Quill;001099000002":    bothNames,
		"Sl;Name\n1;Alma Reed\n2;Boris Quill\n;Prepared by the clerk\n;Cleo": bothNames,
	})
}

func TestNewPlan_JoinsGivenAndFamilyNames(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Surname;Firstname;Phone\nReed;Alma;07700 900001\nQuill;Boris;":  "Alma Reed/07700 900001 | Boris Quill",
		"firstname;lastname\nAlma;Reed\nBoris;Quill":                     bothNames,
		"pupil_last_name;pupil_first_name\nReed;Alma\nQuill;Boris":       bothNames,
		"Nom;Prénom\nFox;Anne\nDay;Pierre":                               "Anne Fox | Pierre Day",
		"First;Last;Name\nAlma;Reed;Alma Reed\nBoris;Quill;Boris Quill":  bothNames,
		"Name;Surname\nAlma Reed;Reed\nBoris Quill;Quill":                bothNames,
		"Họ và tên;Tên\nLê Văn;Một\nTrần Thị;Hai":                        "Lê Văn Một | Trần Thị Hai",
		"Name;Surname\nMary Ann;Reed\nJean Paul;Quill\nBoris;Marsh-Lowe": "Mary Ann Reed | Jean Paul Quill | Boris Marsh-Lowe",
	})
}

func TestNewPlan_KeepsSurnameFirstAsOneName(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Name;Email\nReed, Alma;a@example.org\nFrost, Edna;e@example.org\nFrost, Ivan;i@example.org": "Reed, Alma | Frost, Edna | Frost, Ivan",
		"Who\nReed, Alma\nde Wit, Boris\nLloyd Marsh, Cleo":                                          "Reed, Alma | de Wit, Boris | Lloyd Marsh, Cleo",
		"Name\nAlma Reed, Chair\nQuill, Treasurer\nAl Roy, Jr.\nCleo Marsh, Clerk":                   "Alma Reed/Chair | Quill/Treasurer | Al Roy, Jr. | Cleo Marsh/Clerk",
	})
}

func TestNewPlan_ReadsExportedLists(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Name\nCouncillor Alma Reed\nSenator Boris Quill":    bothNames,
		"Name\nReed, Alma\nQuill, Boris\nMarsh, Cleo ul din": "Reed, Alma | Quill, Boris | Marsh, Cleo ul din",
		"Name\n\"Reed, Alma\"\nBoris \"Bo\" Quill":           `Reed, Alma | Boris "Bo" Quill`,
		"Name;Sitting\nAlma Reed;1\nBoris Quill;0":           bothNames,
		"Ann;Roy;a@example.org\nBen;Day;b@example.org":       "Ann Roy | Ben Day",
	})
}

func TestNewPlan_MatchesPeopleListedWithHonorifics(t *testing.T) {
	h := newTestMeeting(t, "Alma Reed")
	r := mustFind(t, splitRows("Name\nMs Alma Reed")...).Persons()
	if p := roster.NewPlan(h.m, r, h.newID); p.Count(roster.New) != 0 {
		t.Errorf("%+v", p.Entries)
	}
}

// The position "Member" is also a heading, but does not make its row a header.
func TestFind_DoesNotMistakeRowForHeader(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Who;Role\nAlma Reed;Chair\nBoris Quill;Member":                "Alma Reed/Chair | Boris Quill/Member",
		"Ann Roy;Chair\nBen Day;Clerk\nSam Fox;Member":                 "Ann Roy/Chair | Ben Day/Clerk | Sam Fox/Member",
		"Who;Job\nAlma Reed;Member\nBoris Quill;Cook\nCleo Marsh;Cook": bothNames + " | Cleo Marsh",
	})
}

func TestNewPlan_ReportsDoubtfulMemberColumn(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Landlord;Tenant\nAlma Reed;Cleo Marsh\nBoris Quill;Edna Frost": bothNames + " | Tenant? ambiguous",
		"Player;Parent name\nAnn Roy;Sam Roy\nBen Day;Tom Day":          "Sam Roy | Tom Day | Player? ambiguous",
		"Surname;Known as\nReed;Alma\nQuill;Boris":                      "Reed | Quill | Known as? ambiguous",
		"Ward;Who\nElm Hill;Reed\nOld Mill;Quill":                       "Elm Hill | Old Mill | Who? ambiguous",
	})
	checkLists(t, false, map[string]string{
		"Ward;Councillor\nNorth;Alma Reed\nSouth;Boris Quill": "North | South | Councillor? unknown",
		"Nhóm;Họ và tên\nNội;Lê Một\nNgoại;Lê Hai":            "Lê Một | Lê Hai | Nhóm? ambiguous",
	})
}

func TestNewPlan_ReportsCompaniesBeforeTheirProxies(t *testing.T) {
	const rows = "\nAcme Ltd;Ann Roy\nOak Holdings plc;Ben Day"
	checkLists(t, true, map[string]string{
		"Shareholder;Proxy" + rows:                                "Acme Ltd | Oak Holdings plc | Proxy? ambiguous",
		"Investor;Proxy name" + rows:                              "Ann Roy | Ben Day | Investor? ambiguous",
		"Seat;Councillor\nNorth Ward;Ann Roy\nSouth Ward;Ben Day": "Ann Roy | Ben Day",
	})
}

func TestNewPlan_KeepsOrganisationsNamedByCodes(t *testing.T) {
	checkLists(t, false, map[string]string{
		"Đơn vị;Người đại diện\nA05;Lê Một\nPC06;Lê Hai": "A05/Lê Một | PC06/Lê Hai",
		"Unit;Name\n101;Ann Roy\n102;Ben Day":            "101/Ann Roy | 102/Ben Day",
	})
	checkLists(t, true, map[string]string{"Unit;Name\n101;Ann Roy\n102;Ben Day": "Ann Roy/101 | Ben Day/102"})
}

func TestNewPlan_ReportsRivalsOfCommonNames(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Landlord;Tenant\nAlma Reed;Ann Roy\nBoris Quill;Ben Day": "Ann Roy | Ben Day | Landlord? ambiguous",
		"Backer;Trustee\nAnn Roy;Alma Reed\nBen Day;Boris Quill":  "Ann Roy | Ben Day | Trustee? ambiguous",
		"Member;Sponsor\nalma reed;Ann Roy\nboris quill;Ben Day":  "alma reed | boris quill | Sponsor? ambiguous",
	})
	checkLists(t, false, map[string]string{
		"Người đại diện;Nơi làm\nLê Một;Vụ A\nLê Hai;Vụ B": "Lê Một | Lê Hai | Nơi làm? ambiguous",
	})
}

func TestNewPlan_DoesNotMisreadOtherColumns(t *testing.T) {
	checkLists(t, true, map[string]string{
		"Name;Last\nAlma Reed;2021\nBoris Quill;2022": bothNames,
		"Forename;Town\nAnna;Leeds\nPeter;York":       "Anna | Peter | Town? ambiguous",
	})
	checkLists(t, false, map[string]string{
		"Đơn vị;MST\nVụ A;0101234567\nVụ B;0101234568": "Vụ A | Vụ B",
		"Điểm khác;Đơn vị\n5;Vụ A\n7;Vụ B":             "Vụ A | Vụ B | Điểm khác? unknown",
	})
	if got := describeList(t, "Who;Town\nAnna;Leeds\nPeter;York", true); strings.Contains(got, "Anna Leeds") {
		t.Errorf("a town became a surname: %s", got)
	}
}

func TestNewPlan_ReportsDoubtfulFirstLine(t *testing.T) {
	const doubt = " | Row 1 may be a heading or a member. Review the list, or correct the file and import it again."
	checkLists(t, true, map[string]string{
		"Kofi Ward\nAnn Roy\nBen Day": "Ann Roy | Ben Day" + doubt,
		"Plot Holder\nAnn Roy\nBen Day": "Plot Holder | Ann Roy | Ben Day" +
			doubt,
		"Kofi\nAnn Roy\nBen Day":                                                "Ann Roy | Ben Day" + doubt,
		"Anna\nAnn Roy\nBen Day":                                                "Ann Roy | Ben Day" + doubt,
		"Kofi;Chair\nAnn Roy;Clerk\nBen Day;Treasurer":                          "Ann Roy | Ben Day" + doubt,
		"Board Members\nAnn Roy\nBen Day":                                       "Ann Roy | Ben Day",
		"kofi ward;k@example.org\nAnn Roy;a@example.org\nBen Day;b@example.org": "kofi ward | Ann Roy | Ben Day",
	})
}

func TestCheckMemberColumn_RefusesUnknownColumnBeforeRepresentatives(t *testing.T) {
	for _, list := range []string{
		"Nhóm;Họ và tên\nNội;Lê Một\nNgoại;Lê Hai",
		"Cửa hàng;Họ và tên\nCH01;Lê Một\nCH02;Lê Hai",
		"Cơ sở;Người đại diện\nNhà máy 1;Lê Một\nNhà máy 2;Lê Hai",
	} {
		r := mustFind(t, splitRows(list)...)
		if err := r.CheckMemberColumn(); !errors.Is(err, roster.ErrNoHeader) {
			t.Errorf("%q for organisations: %v", list, err)
		}
		if err := r.Persons().CheckMemberColumn(); err != nil {
			t.Errorf("%q for people: %v", list, err)
		}
	}
}

func TestNewPlan_SkipsDerivedColumnsSilently(t *testing.T) {
	const members = "Vụ A | Vụ B | Vụ C"
	cases := map[string]string{}
	for values, want := range map[[3]string]string{
		{"-2", "+1,5", "0"}: members, // a difference
		{"2", "1,5", ""}:    members,
		{"2", "3", "1"}:     members + " | Khác? unknown", // a rank, or three small scores
		{"3", "2", "1"}:     members + " | Khác? unknown",
		{"2", "1,5", "1"}:   members + " | Khác? unknown",
	} {
		list := "Đơn vị;Tự chấm;Thẩm định;Khác\nVụ A;92;90;" + values[0] + "\nVụ B;80;81,5;" + values[1] +
			"\nVụ C;95;95;" + values[2]
		cases[list] = want
	}
	cases["Đơn vị;Điểm;Hạng chung cuộc\nVụ A;90;2\nVụ B;80;3\nVụ C;95;1"] = members
	cases["Đơn vị;Điểm;Khác\nVụ A;90;2\nVụ B;80;3\nVụ C;95;1\nVụ D;70;4\nVụ E;50;6\nVụ G;60;5"] = members +
		" | Vụ D | Vụ E | Vụ G"
	checkLists(t, false, cases)
}

// FuzzFind checks that any small table is either refused, or yields events that
// a meeting accepts.
func FuzzFind(f *testing.F) {
	f.Add("Elm Club\nVenue: Hall\nWard;Who;Ring\nNorth;Reed, Alma;07700 900001\nSouth;Mr Ben Day;", true)
	f.Add("Ann;Roy;1\nBen;Day;2\nSam;Fox;3", true)
	f.Add("Đơn vị;Điểm;X;Đăng ký danh hiệu\nVụ A;9;1;Cờ đỏ\nVụ B;8;2;Cờ đỏ, Giấy khen\nVụ C;7;3;", false)
	f.Fuzz(func(t *testing.T, list string, people bool) {
		const maxBytes = 2000
		r, err := roster.Find([]roster.Sheet{newSheet(splitRows(list[:min(len(list), maxBytes)])...)}, "")
		if err != nil {
			return
		}
		ids := 0
		newID := func() string { ids++; return "x" + strconv.Itoa(ids) }
		now := time.Date(2026, 12, 18, 7, 0, 0, 0, time.UTC)
		setup := meeting.Templates()[0].Setup(2026, now, func() meeting.ID { return meeting.ID(newID()) })
		setup.Info.Settings.Persons = people
		h := &testMeeting{t: t, m: &meeting.Meeting{}, now: now}
		h.mustRecord(meeting.Created{Setup: setup})
		h.mustRecord(roster.NewPlan(h.m, r, newID).Bodies()...)
	})
}
