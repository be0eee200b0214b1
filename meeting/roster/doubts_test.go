package roster_test

import (
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting"
	"thuky/meeting/roster"
)

// describeShares imports a sheet into a meeting of shareholders. It returns each member
// with its shares and problems, and then the lines that may be members.
func describeShares(t *testing.T, s roster.Sheet) string {
	t.Helper()
	s.File = "list"
	r, err := roster.Find([]roster.Sheet{s}, "")
	if err != nil {
		t.Fatal(err)
	}
	m := &meeting.Meeting{Weighting: meeting.Weighting{Measure: meeting.Shares}}
	m.Info.Settings.Persons = true
	p := roster.NewPlan(m, r, func() string { return "x" })
	var parts []string
	for _, e := range p.Entries {
		part := e.Unit + " " + e.Stake.String()
		for _, problem := range e.Problems {
			part += " ?" + string(problem.Kind)
		}
		parts = append(parts, part)
	}
	for _, l := range p.Roster.Left {
		if slices.Contains(roster.Doubtful, l.Why) {
			parts = append(parts, l.Text+" ?"+string(l.Why))
		}
	}
	for _, c := range p.LeftOut {
		parts = append(parts, c.Title+" ?"+string(c.Why))
	}
	got := strings.Join(parts, " | ")
	if (p.Left() != nil) != strings.Contains(got, "?") {
		t.Errorf("got %s, but the summary is %v", got, p.Left())
	}
	return got
}

func TestNewPlan_MarksDoubtfulContent(t *testing.T) {
	const head, two = "Shareholder;Shares\nAlma Reed;600\nBoris Quill;300\n", "Alma Reed 600 | Boris Quill 300 | "
	for _, c := range [][2]string{
		{head + "Issued capital;900", two + "Issued capital ?sum"},
		{head + "Class A;900\nCleo Marsh;50\nEdna Frost;20\nAll;970", "Edna Frost 20 | Class A ?sum | All ?sum"},
		{head + "Treasury shares;100\nIssued capital;1000", "Issued capital ?sum"},
		{"Flat;Owner;Shares\n101;Al Roy;6\n102;Ben Day;3\n103;Di Poe;9\n104;Ed Fox;1", "Di Poe 9 | Ed Fox 1"},
		{"Record date;31/12/2026\n" + head + "Cleo Marsh;5", two + "Cleo Marsh 5"},
		{"No;Shareholder;Shares\n1;Alma Reed;600\n2;Boris Quill;300\n3;In all;900", two + "In all ?sum"},
		{"No;Shareholder;Shares\n1;Alma Reed;6\n2;Boris Quill;3\n3;Al Roy;9\n4;Ben Day;1", "Al Roy 9 | Ben Day 1"},
		{"Owner;%\nAlma Reed;33.33\nBoris Quill;33.33\nCleo Marsh;33.33\nBuilding;100", "Building ?sum"},
		{
			"Shareholder;Shares\nIssued capital;900\nAlma Reed;600\nBoris Quill;300",
			"Issued capital 900 ?sum-of-rows-below | Alma Reed 600 | Boris Quill 300",
		},
		{"No;Shareholder;Shares\n1;Al Roy;9\n2;Ben Day;6\n3;Di Poe;3", "Al Roy 9 | Ben Day 6 | Di Poe 3"},
		{head + "OAK SECURITIES CO.,LTD.;5", two + "OAK SECURITIES CO.,LTD. 5"},
		{head + "Birch Holdings, Inc.;5", two + "Birch Holdings, Inc. 5"},
		{head + "CÔ VĂN AN;5", two + "VĂN AN 5 ?maybe-surname"},
		{head + "Cô Lê Thị An;5\nDr Al Roy;2", two + "Lê Thị An 5 | Al Roy 2"},
		{"Shareholder;Shares\nÔng Văn An;6\nBà Lan;3", "Văn An 6 | Lan 3"},
		{head + "Cleo Marsh;", "Cleo Marsh 0 ?no-stake"},
		{head + "Cleo Marsh;0", two + "Cleo Marsh 0"},
		{head + "Marsh Hill, Frost & Co;5", "Marsh Hill 5 ?split-name"},
		{head + "Smith, Jones & Co;5", two + "Smith, Jones & Co 5"},
		{head + "Tom Marsh;900", two + "Tom Marsh 900"},
		{head + "Oak Holdings plc;900", two + "Oak Holdings plc 900 ?sum-of-rows-above"},
		{head + "Oakmilk;900", two + "Oakmilk 900 ?sum-of-rows-above"},
		{head + "Issued Capital;900", two + "Issued Capital ?sum"},
		{"Name;Shares\nTom Marsh;50\nAl Roy;25\nDi Poe;25", "Tom Marsh 50 | Al Roy 25 | Di Poe 25"},
		{head + "Mr & Mrs Brown;5", two + "Mr & Mrs Brown 5"},
		{"Shareholder;Shares;Votes\nAlma Reed;600;600\nBoris Quill;300;3000", "Votes ?rival-stakes"},
		{"Shareholder;Shares;%\nAlma Reed;600;67%\nBoris Quill;300;33%", "Alma Reed 600 | Boris Quill 300"},
		{
			"Shareholder;Card;Account;Shares\nAl Roy;000000000001;A1;6\n" +
				"Ben Day;000000000002;A2;3\nAl Roy;000000000003;A3;2",
			"Al Roy (A1) 6 | Ben Day 3 | Al Roy (A3) 2",
		},
		{"Shareholder;Card;Shares\nAl Roy;123456789012;6\nAl Roy;123456789013;2", "Al Roy (1) 6 | Al Roy (2) 2"},
		{"Shareholder;Since;Shares\nAl Roy;1/2/2020;6\nAl Roy;3/4/2021;2", "Al Roy 2 ?same-unit"},
		{"Acme Ltd;1200\n" + head + "Cleo Marsh;5", "Acme Ltd ?above"},
	} {
		if got := describeShares(t, newSheet(splitRows(c[0])...)); !strings.HasSuffix(got, c[1]) {
			t.Errorf("%q:\n got %s\nwant … %s", c[0], got, c[1])
		}
	}
}

func TestNewPlan_MarksJoinedAndMergedCells(t *testing.T) {
	s := newSheet(splitRows("Name;Shares\nAlma Reed Al Roy;6\nBoris Quill;120 450\nCleo Marsh;7\nEdna Frost;7")...)
	s.Lines[1].Joined, s.Lines[2].Joined, s.Lines[4].MergedUp = []int{0}, []int{1}, []int{1}
	const want = "Alma Reed Al Roy 6 ?joined-name | Boris Quill 0 ?bad-stake | " +
		"Cleo Marsh 7 | Edna Frost 7 ?shared-stake"
	if got := describeShares(t, s); got != want {
		t.Errorf("got  %s\nwant %s", got, want)
	}
}

func TestNewPlan_MergedNameIsOneMember(t *testing.T) {
	for _, c := range []struct {
		row      string
		mergedUp []int
		want     string
	}{
		{"Alma Reed;0912345678;6", []int{0, 1, 2}, "Alma Reed 6 | Ben Day 3"},
		{"Alma Reed;0912345600;6", []int{0, 2}, "Alma Reed 6 | Ben Day 3 | Alma Reed ?continued"},
	} {
		s := newSheet(splitRows("Name;Phone;Shares\nAlma Reed;0912345678;6\n" + c.row + "\nBen Day;0912345679;3")...)
		s.Lines[2].MergedUp = c.mergedUp
		if got := describeShares(t, s); got != c.want {
			t.Errorf("got  %s\nwant %s", got, c.want)
		}
	}
}

func TestNewPlan_OnlyPersonalDetailTellsNamesakesApart(t *testing.T) {
	for list, refused := range map[string]int{
		"Name;Age\nAnn Lee;41\nBen Roy;52\nAnn Lee;42":                 0,
		"Name;Flat\nAda Reed;1\nJo Pike;2\nJo Pike;7":                  0,
		"Name;Paid\nAnn Lee;$20000\nBen Roy;$25000\nAnn Lee;$30000":    1,
		"ID;Name;Town\n1;Ann Lee;York\n2;Ben Roy;Hull\n3;Ann Lee;York": 1,
		"Name;Card\nAnn Lee;M041\nBen Roy;M052\nAnn Lee;M042":          0,
	} {
		p := roster.NewPlan(&meeting.Meeting{}, mustFind(t, splitRows(list)...), func() string { return "x" })
		if got := p.Count(roster.Refused); got != refused {
			t.Errorf("%q has %d refused rows, want %d", list, got, refused)
		}
	}
}

func TestFind_OwnersAreMembersOnlyAsLastResort(t *testing.T) {
	for list, want := range map[string]string{
		"Director;Shareholder\nAnn Lee;Acme Ltd\nBen Roy;Acme Ltd": "Ann Lee",
		"Name;Shareholder\nAnn Lee;Yes\nBen Roy;No":                "Ann Lee",
		"Shareholder;Shares\nAcme Ltd;600\nOak plc;300":            "Acme Ltd",
	} {
		if row := mustFind(t, splitRows(list)...).Rows[0]; row.Unit != want || row.Representative.Name != "" {
			t.Errorf("%q begins with %+v", list, row)
		}
	}
}

func TestLetterhead_IsNeverMemberRow(t *testing.T) {
	for _, list := range []string{
		"Shareholder;Shares\nAcme Ltd;1200\nNorthern Holdings plc;350\nBirch Pension Fund;500",
		"Acme Ltd;1200\nMember;Shares\nNorthern Holdings plc;350",
	} {
		if got := mustFind(t, splitRows(list)...).Letterhead(); got != (roster.Letterhead{}) {
			t.Errorf("%q has the letterhead %+v", list, got)
		}
	}
}

func TestAssigning_ReadsListWithoutHeadings(t *testing.T) {
	r, err := roster.Find([]roster.Sheet{newSheet(splitRows("Acme Ltd;1200\nOak plc;350")...)}, "")
	if !errors.Is(err, roster.ErrNoHeader) || len(r.Columns) != 2 {
		t.Fatalf("%d columns, %v", len(r.Columns), err)
	}
	r, _ = r.Assigning(1, "votes")
	if r, err = r.Assigning(0, "unit"); err != nil || len(r.Rows) != 2 || r.Rows[0].Stake != 1200*meeting.WholeStake {
		t.Errorf("%+v, %v", r.Rows, err)
	}
}

func TestAssigning_JoinsUntitledColumnsOfNames(t *testing.T) {
	list := newSheet(splitRows("Oskar;Kuusk;A341\nMilana;Ilves;A497\nKarli;Lepp;A365")...)
	r, _ := roster.Find([]roster.Sheet{list}, "")
	r, _ = r.Assigning(0, "unit")
	r, err := r.Assigning(1, "unit")
	for _, rows := range [][]roster.Row{r.Rows, r.Persons().Rows} {
		if err != nil || len(rows) != 3 || rows[0].Unit != "Oskar Kuusk" {
			t.Errorf("%+v, %v", rows, err)
		}
	}
}

func TestFind_PathIsNotOffice(t *testing.T) {
	r := mustFind(t, splitRows("Ann Reed;../members/a b.jpg\nBen Day;../members/c d.jpg")...)
	if office := r.Rows[0].Representative.Office; office != "" {
		t.Errorf("the office is %q", office)
	}
}

func TestNewPlan_MarksTextUnlikeNames(t *testing.T) {
	const people, read = "Ann Reed\nTom Roy\nSue Poe\nBen Day\nKofi Ward\n", "Ben Day 0 | Kofi Ward 0 | "
	for _, c := range [][2]string{
		{people + "Page 1 of 2", read + "Page 1 of 2 0 ?odd-name"},
		{"Name\n" + people + "Please tell Ann of any changes", read + "Please tell Ann of any changes 0 ?odd-name"},
		{"Name\n" + people + "Mr & Mrs Brown", read + "Mr & Mrs Brown 0"},
		{"Đơn vị\nSở Tư pháp\nSở Y tế\nĐề nghị dự đúng giờ.", "Sở Y tế 0 | Đề nghị dự đúng giờ. 0 ?odd-name"},
		{"key;x : y\nK1;K1 : onePhoto\nK2;K2 : twoPhoto\nK3;K3 : noPhoto", "K3 : noPhoto 0 ?odd-name"},
	} {
		if got := describeShares(t, newSheet(splitRows(c[0])...)); !strings.HasSuffix(got, c[1]) {
			t.Errorf("%q:\n got %s\nwant … %s", c[0], got, c[1])
		}
	}
}

// Every line of a worksheet is a member, a title, part of the header, or skipped with a
// reason. Every filled cell is in a column that the preview labels.
func TestFind_AccountsForEveryCell(t *testing.T) {
	const headerLines = 3
	rapid.Check(t, func(t *rapid.T) {
		s := randomSheet().Draw(t, "sheet")
		for i := range s.Lines {
			s.Lines[i].Outside = i > 3 && rapid.IntRange(0, 9).Draw(t, fmt.Sprint("outside", i)) == 0
		}
		r, err := roster.Find([]roster.Sheet{s}, "")
		if err != nil {
			return
		}
		uses := map[int]int{}
		for _, row := range r.Rows {
			uses[row.Line]++
		}
		for _, left := range r.Left {
			uses[left.Line]++
		}
		for _, title := range r.TitleLines() {
			uses[title.Number]++
		}
		for _, l := range s.Lines {
			inHeader := l.Number >= r.Header && l.Number < r.Header+headerLines && len(r.Rows) > 0 &&
				l.Number < r.Rows[0].Line
			if uses[l.Number] > 1 || (uses[l.Number] == 0 && !inHeader) {
				t.Fatalf("line %d is used %d times", l.Number, uses[l.Number])
			}
			if l.Number > r.Header && !l.Outside && len(l.Cells) > len(r.Columns) {
				t.Fatalf("line %d has %d cells in %d columns", l.Number, len(l.Cells), len(r.Columns))
			}
		}
	})
}

func TestNewPlan_ChoosesOrDoubtsColumnOfVotes(t *testing.T) {
	for headings, want := range map[string]string{
		"Non-voting shares;Voting shares;Note":               "Ben Day 3000",
		"Shares (non-voting);Shares (voting);Note":           "Ben Day 3000",
		"CP không có quyền biểu quyết;CP biểu quyết;Ghi chú": "Ben Day 3000",
		"Note;Unit entitlement;Note":                         "Ben Day 3000",
		"Shares without voting rights;Note;Note":             "Ben Day 0 | Shares without voting rights ?non-voting",
		"Non-voting shares;Note;Shares":                      "Ben Day 3200 | Non-voting shares ?non-voting",
		"Shares;Voting shares;Note":                          "Ben Day 3000 | Shares ?rival-stakes",
		"Shares (no votes);Note;Note":                        "Ben Day 0 | Shares (no votes) ?non-voting",
		"Note;No. votes;Note":                                "Ben Day 3000",
		"Note;Total no. votes;Note":                          "Ben Day 3000",
		"Note;Stake;Note":                                    "Ben Day 0 | Stake ?possible-stakes",
		"Note;Note;Total":                                    "Ben Day 0 | Total ?possible-stakes",
		"Chưa lưu ký;Lưu ký;Tổng cộng":                       "Ben Day 3200 | Chưa lưu ký ?rival-stakes | Lưu ký ?rival-stakes",
	} {
		list := "Name;" + headings + "\nAnn Lee;0;5000;5000\nBen Day;200;3000;3200"
		if got := describeShares(t, newSheet(splitRows(list)...)); !strings.HasSuffix(got, want) {
			t.Errorf("%s:\n got %s\nwant … %s", headings, got, want)
		}
	}
}

func TestFind_KeepsOrReportsFirstMember(t *testing.T) {
	const (
		coded  = "\nĐỗ Thị Cúc;20110002\nPhạm Văn Bình;20110003\nTrần Thị Mai;20110004"
		bare   = "\nBen Day\nTom Marsh\nAnn Lee"
		titled = "\nBen Day;Treasurer\nTom Marsh;Clerk\nAnn Lee;Member"
	)
	for list, isKept := range map[string]bool{
		"Lê Văn Sáng - nhóm trưởng;20110001" + coded: true,
		"Oak Bank plc;20110001" + coded:              true,
		"Ann Reed - chair of the board" + bare:       true,
		"Ann Reed" + titled:                          true,
		"Zed Quorn" + titled:                         false,
		"lê văn sáng;" + coded:                       false,
		"Zed Quorn - Chair" + bare:                   false,
		"zed quorn" + bare:                           false,
	} {
		r := mustFind(t, splitRows(list)...)
		isReported := roster.NewPlan(&meeting.Meeting{}, r, func() string { return "x" }).Left() != nil
		if len(r.Rows) != 4 && (isKept || !isReported) {
			t.Errorf("%q has %d members; reported: %t", list, len(r.Rows), isReported)
		}
		if included, err := r.Deciding(1, true); err != nil || len(included.Rows) != 4 {
			t.Errorf("%q has %d members once its first row is included: %v", list, len(included.Rows), err)
		}
	}
}
