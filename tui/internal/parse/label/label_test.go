package label_test

import (
	"cmp"
	"slices"
	"strings"
	"testing"
	"time"

	"thuky/meeting"
	"thuky/tui/internal/parse/label"
)

var meetingDay = time.Date(2026, time.December, 8, 19, 0, 0, 0, time.UTC)

var lineCases = map[string]label.Line{
	"Action: Dev to ring":          {Kind: label.Action, Words: "Dev to ring"},
	"2. **ACTION POINTS:** *ring*": {Kind: label.Action, Words: "ring"},
	"**Resolved**: that it be £35": {Kind: label.Decision, Words: "that it be £35"},
	"Việc cần làm:":                {Kind: label.Action},
	"Decision: none":               {Kind: label.Decision, None: true},
	"Nhiệm vụ: Không.":             {Kind: label.Action, None: true},
	"Attendees: Ann, Dev":          {Kind: label.Present, Words: "Ann, Dev"},
	"Apologies: Sue":               {Kind: label.Away, Words: "Sue"},
	"Chủ tọa: Lan":                 {Kind: label.Chair, Words: "Lan"},
	"Minute-taker: Sue":            {Kind: label.Secretary, Words: "Sue"},
	"Họp lần sau: 14:00":           {Kind: label.NextMeeting, Words: "14:00"},
	"Councillors present: Ann":     {Kind: label.Present, Words: "Ann"},
	"- Board members absent: Ann":  {Kind: label.Away, Words: "Ann"},
	"Chair of the meeting: Ann":    {Kind: label.Chair, Words: "Ann"},
	"Thư ký cuộc họp: Lan":         {Kind: label.Secretary, Words: "Lan"},
	"Các ủy viên có mặt: Lan":      {Kind: label.Present, Words: "Lan"},
	"Resolved that we buy: oars":   {Kind: label.Decision, Words: "that we buy: oars"},
	"**RESOLVED** THAT:":           {Kind: label.Decision},
	"Resolved the leak.":           {Words: "Resolved the leak."},
	"Public present: Ann":          {Words: "Public present: Ann"},
	"Non-members present: Ann":     {Words: "Non-members present: Ann"},
	"Chair's report: good":         {Words: "Chair's report: good"},
	"The chair: Thanks":            {Words: "The chair: Thanks"},
	"Committee chairs: Ann":        {Words: "Committee chairs: Ann"},
	"Board decision: wait":         {Words: "Board decision: wait"},
	"# Water":                      {Kind: label.Item, Words: "Water"},
	"## Taps":                      {Kind: label.Subheading, Words: "Taps"},
	"// Action: ask":               {Kind: label.Private, Words: "Action: ask"},
	"- //ask":                      {Kind: label.Private, Words: "ask"},
	"Action on plots: wait":        {Words: "Action on plots: wait"},
	"It was agreed to wait.":       {Words: "It was agreed to wait."},
	"See https://example.org":      {Words: "See https://example.org"},
	`\Action: wait`:                {Words: `\Action: wait`},
	"#1 is first":                  {Words: "#1 is first"},
}

func TestRead_Labels(t *testing.T) {
	for line, want := range lineCases {
		if got := label.Read(line); got != want {
			t.Errorf("Read(%q) = %+v, want %+v", line, got, want)
		}
	}
}

func TestCutLabel_KeepsEmphasis(t *testing.T) {
	for line, want := range map[string]string{
		"- **Action:** ring *now*": "ring *now*", "**Agreed**: **£35**": "**£35**", "**Agreed: £35**": "£35",
		"**Resolved** that *we* wait": "that *we* wait",
		"1. Chair: thanked all":       "Chair: thanked all", "-": "", "# 2. Bob to lead": "Bob to lead",
	} {
		if got := label.CutLabel(line); got != want {
			t.Errorf("CutLabel(%q) = %q, want %q", line, got, want)
		}
	}
}

func TestReadAll_LabelCoversList(t *testing.T) {
	for page, want := range map[string][]label.Kind{
		"Actions:|- a|+ detail|// note|- b|- Agreed: c||- d": {label.Action, label.Action, label.Text, label.Private, label.Action, label.Decision, label.Text, label.Text},
		"1. Decisions:|a) x|2. Other":                        {label.Decision, label.Decision, label.Text},
		"- Present:|- Ann Reed|- Dev|- Guests:|- Sue Lamb":   {label.Present, label.Present, label.Present, label.Text, label.Text},
		"- Apologies:|- the roof leaks":                      {label.Away, label.Text},
		"Actions: none|- a":                                  {label.Action, label.Text},
		"Actions:|- None":                                    {label.Action, label.Text},
		"Action: a|- b":                                      {label.Action, label.Text},
	} {
		var got []label.Kind
		for _, line := range label.ReadAll(strings.Split(page, "|")) {
			got = append(got, line.Kind)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%s: got %v, want %v", page, got, want)
		}
	}
}

// committee returns a meeting in the language, whose members have the names.
func committee(language meeting.Language, names ...string) *meeting.Meeting {
	m := &meeting.Meeting{}
	m.Info.Locale, m.Info.Settings.Persons = meeting.LocaleAt(language, meetingDay), true
	for _, name := range names {
		m.Units = append(m.Units, &meeting.Unit{Name: name})
	}
	return m
}

var (
	english = committee(meeting.Britain, "Ann Reed", "Dev Shah", "Sue Lamb", "Tom Okafor", "Tom Bright")
	viet    = committee(meeting.Vietnam, "Phạm Văn Hùng", "Lê Thu Hà", "Trần Quang Minh", "Đỗ Văn Minh", "Vũ Lan Anh")
)

func TestOwnersAndDue_ReadAction(t *testing.T) {
	for _, c := range []struct {
		m                  *meeting.Meeting
		words, owners, due string
	}{
		{english, "Dev to book the plumber by 15 January", "Dev Shah", "2027-01-15"},
		{english, "Tom to write by Friday the 29th of January.", "", "2027-01-29"},
		{english, "Tom Bright to write by May", "Tom Bright", ""},
		{english, "Sue and Dev to order a skip by 6 March 2028", "Sue Lamb, Dev Shah", "2028-03-06"},
		{english, "AR/Mr. Okafor: Widen it by 1.5 metres", "Ann Reed, Tom Okafor", ""},
		{english, "Put up a notice (Sue).", "Sue Lamb", ""},
		{english, "Put up a notice (Sue has one)", "", ""},
		{english, "Return the strimmer to Ann by 30 February", "", ""},
		{english, "Sue to cut the order by 1/3 of its value", "Sue Lamb", ""},
		{english, "Sue to ring by Friday and report", "Sue Lamb", "2026-12-11"},
		{english, "Sue to ring by Friday week", "Sue Lamb", ""},
		{english, "Sue to ring by Friday 30 February", "Sue Lamb", ""},
		{english, "Sue to ring (due: Tue 5th Jan.)", "Sue Lamb", "2027-01-05"},
		{viet, "Nộp báo cáo trước 25/12", "", "2026-12-25"},
		{viet, "Nộp báo cáo trước 1/3", "", "2027-03-01"},
		{viet, "Nộp báo cáo trước thứ Sáu tuần sau", "", "thứ Sáu tuần sau"},
		{english, "Dev Patel to ring", "", ""},
		{english, "Dev's cousin to ring", "", ""},
		{viet, "Chị Hà lập danh sách trước ngày 15/01", "Lê Thu Hà", "2027-01-15"},
		{viet, "Hùng và Hà đặt món, hạn 22/01/2027", "Phạm Văn Hùng, Lê Thu Hà", "2027-01-22"},
		{viet, "Anh Minh mượn loa 5/5", "", ""},
		{viet, "Giao đ/c Quang Minh mượn loa, hạn: 3 tháng 2", "Trần Quang Minh", "2027-02-03"},
		{viet, "Anh sẽ soạn lời mời", "Vũ Lan Anh", ""},
	} {
		owners, due := strings.Join(label.Owners(c.m, c.words), ", "), label.Due(c.m.Info.Locale, c.words, meetingDay)
		if owners != c.owners || due != c.due {
			t.Errorf("%s: got %q and %q, want %q and %q", c.words, owners, due, c.owners, c.due)
		}
	}
}

func FuzzReadAll(f *testing.F) {
	for line := range lineCases {
		f.Add(line + "\n- Dev and (Sue) by 1/2")
	}
	f.Add("The gate is to be mended. Action: Clerk")
	f.Fuzz(func(t *testing.T, page string) {
		lines := strings.Split(page, "\n")
		for i, line := range label.ReadAll(lines) {
			differsAlone := !line.Listed && line != label.Read(lines[i])
			if (line.Kind == label.Private) != label.IsPrivate(lines[i]) || differsAlone {
				t.Errorf("%q is read as %+v", lines[i], line)
			}
			for _, owner := range label.Owners(english, line.Words) {
				_, afterLabel, _ := strings.Cut(line.Words, ":")
				isMember := slices.ContainsFunc(english.Units, func(u *meeting.Unit) bool { return u.Name == owner })
				if !isMember && !strings.Contains(afterLabel, owner) {
					t.Errorf("%q has the unknown owner %q", lines[i], owner)
				}
			}
			due := label.Due(english.Info.Locale, line.Words, meetingDay)
			plainWords := line.Words + strings.Join(strings.Fields(line.Words), " ")
			if _, err := time.Parse(time.DateOnly, due); err != nil && !strings.Contains(plainWords, due) {
				t.Errorf("%q is due on %q", lines[i], due)
			}
		}
	})
}

func TestDue_IgnoresQualifiedDay(t *testing.T) {
	for _, words := range []string{
		"nộp trước thứ Sáu của tuần sau", "nộp trước thứ 6 tháng sau", "ring by Friday in two weeks",
		"ring by Friday or Monday", "ring two weeks before 6 March",
	} {
		if got := label.Due(meeting.Locale{}, words, meetingDay); !strings.HasSuffix(words, got) {
			t.Errorf("%s: the due date is %s", words, got)
		}
	}
}

func TestOwners_NeedGoodEvidence(t *testing.T) {
	club := committee(meeting.Britain, "Mark Vale", "May", "Councillor Boris Quill", "Katherine (Kitty) Lowell")
	office := committee(meeting.Vietnam, "Đỗ Văn Lập", "Tạ Đức Lưu")
	for _, c := range []struct {
		m                       *meeting.Meeting
		words, owners, possible string
	}{
		{club, "Mark the pitch", "", "Mark Vale"},
		{club, "May fair posters to be printed", "", "May"},
		{club, "Mark the pitch (May)", "May", ""},
		{club, "Mark Vale books the hall", "Mark Vale", ""},
		{club, "Mark, may we have a key?", "", "Mark Vale"},
		{office, "Đ/c Lưu, lập danh sách", "Tạ Đức Lưu", ""},
		{club, "Mark will ring", "Mark Vale", ""},
		{club, "MV books the hall", "Mark Vale", ""},
		{club, "Mark and May book the hall", "Mark Vale, May", ""},
		{club, "Boris to ring", "Councillor Boris Quill", ""},
		{club, "Cllr Quill offered to ring", "Councillor Boris Quill", ""},
		{club, "Katherine Lowell rings", "Katherine (Kitty) Lowell", ""},
		{office, "Lập danh sách", "", "Đỗ Văn Lập"},
		{office, "Đ/c Lập gửi danh sách", "Đỗ Văn Lập", ""},
		{office, "Giao lưu bóng chuyền", "", ""},
		{office, "Giao cho đồng chí Lưu mua bóng", "Tạ Đức Lưu", ""},
	} {
		owners, possible := strings.Join(label.Owners(c.m, c.words), ", "), label.PossibleOwner(c.m, c.words)
		if owners != c.owners || possible != c.possible {
			t.Errorf("%s: got %q and perhaps %q, want %q and %q", c.words, owners, possible, c.owners, c.possible)
		}
	}
}

func TestUnwrapRows_ReadsLabelInFirstCell(t *testing.T) {
	for table, want := range map[string]string{
		"| Present: | Ann |\n|---|---|\n| | Dev |\n| Fee | 5 |": "Present: Ann, Dev\n| Fee | 5 |",
		"| Date: | 3 May | Place: | Hall |":                     "Date: 3 May\nPlace: Hall",
		"| Date | 3 May 2026 |\n| Chair | Ann |":                "Date: 3 May 2026\nChair: Ann",
		"| Present: | Absent: |\n| Ann | Dev |":                 "",
		"| Date | Event |\n| 3 May 2026 | Fair |":               "",
		"| For | 5 |\n| Absent | 1 |":                           "",
		"| Action: sweep | Ann | Friday |":                      "",
	} {
		if got := strings.Join(label.UnwrapRows(strings.Split(table, "\n")), "\n"); got != cmp.Or(want, table) {
			t.Errorf("%q becomes %q", table, got)
		}
	}
}
