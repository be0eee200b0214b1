package meeting

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Part says which of the meeting's business an item is about, so that its screen is at hand.
type Part string

// The parts of a year-end conference, in the usual order.
const (
	RollCall   Part = "roll-call"  // ổn định tổ chức, điểm danh
	Opening    Part = "opening"    // tuyên bố lý do, giới thiệu đại biểu; chủ trì, thông qua chương trình
	Report     Part = "report"     // báo cáo
	LastTime   Part = "minutes"    // thông qua biên bản lần họp trước
	FollowUp   Part = "follow-ups" // kiểm điểm việc thực hiện ý kiến chỉ đạo, giao ước
	Discussion Part = "discussion" // thảo luận, tham luận
	Scores     Part = "scores"     // thông qua bảng điểm
	Nomination Part = "nomination" // đề cử, xin rút, chốt danh sách
	Tellers    Part = "tellers"    // bầu Tổ kiểm phiếu
	Balloting  Part = "balloting"  // bỏ phiếu, kiểm phiếu, công bố
	NewHeads   Part = "heads"      // cử hoặc bầu Trưởng, Phó năm sau
	Pledging   Part = "pledging"   // ký giao ước
	Directing  Part = "directing"  // phát biểu chỉ đạo
	Closing    Part = "closing"    // thông qua biên bản, bế mạc
	Other      Part = "other"
)

// partRow is what the program knows of a part. What the chair says as it begins is the phrase "chair." with the part's word.
type partRow struct {
	part  Part
	name  lang.Text // to choose it by
	clues clues

	preliminary bool // it comes before the business: what is carried over to the next meeting stands behind it
	election    bool // the next meeting does without it where nothing is left to elect
	added       bool // since the first records: see withParts

	usual func(*Meeting) bool // of a part that few bodies have: whether this meeting is to be asked about it
}

// clues are words by which the name of an item tells its part, as name.Search gives them; "^" stands before those that it must begin
// with. Of all that fit, those of the lowest number decide: "thông qua bảng điểm" is about scores, and "Giới thiệu Trưởng Cụm" opens,
// whatever it names besides.
type clues map[int][]string

// parts has a row for each, in the order in which they are offered.
var parts = []partRow{
	{
		part: RollCall, name: lang.Text{"Điểm danh", "Roll call"}, preliminary: true,
		clues: clues{20: {"diem danh", "on dinh to chuc", "roll call", "attendance", "apologies"}},
	},
	{
		part: Opening, name: lang.Text{"Khai mạc, giới thiệu", "Opening"}, preliminary: true,
		clues: clues{
			10:  {"^gioi thieu", "^tuyen bo ly do", "^khai mac", "^call to order"},
			160: {"khai mac", "chao co", "thong qua chuong trinh", "bau doan chu tich", "opening"},
		},
	},
	{
		part: LastTime, name: lang.Text{"Biên bản lần trước", "Minutes of the last meeting"}, preliminary: true,
		clues: clues{40: {
			"^minutes", "the minutes", "bien ban hoi nghi truoc", "bien ban cuoc hop truoc",
			"bien ban phien hop truoc", "bien ban ky truoc", "bien ban lan truoc", "bien ban ngay",
		}},
	},
	{
		part: Report, name: lang.Text{"Báo cáo", "Report"},
		clues: clues{110: {"trinh bay"}, 150: {"bao cao", "phuong huong", "report"}},
	},
	{
		part: FollowUp, name: lang.Text{"Kiểm điểm việc đã giao", "Actions from the last meeting"}, preliminary: true,
		clues: clues{30: {
			"kiem diem viec", "kiem diem nhiem vu", "viec thuc hien y kien chi dao", "viec da giao",
			"viec hoi nghi truoc",
			"follow up", "^action", "matters arising", "unfinished business",
		}},
	},
	{
		part: Discussion, name: lang.Text{"Thảo luận", "Discussion"},
		clues: clues{100: {
			"thao luan", "tham luan", "gop y", "y kien cac don vi", "discussion",
			"any other business", "aob", "general business", "new business",
		}},
	},
	{
		part: Scores, name: lang.Text{"Bảng điểm", "Scores"},
		clues: clues{50: {"bang diem", "cham diem", "diem thi dua", "scores"}},
		usual: func(m *Meeting) bool { return !m.Info.Form.Persons || len(m.Criteria)+len(m.Register) > 0 },
	},
	{
		part: Nomination, name: lang.Text{"Đề cử", "Nominations"}, election: true,
		clues: clues{80: {"de cu", "ung cu", "xin rut", "chot danh sach", "nomination"}},
	},
	{
		part: Tellers, name: lang.Text{"Bầu Tổ kiểm phiếu", "Appointing tellers"}, election: true,
		clues: clues{60: {"to kiem phieu", "ban kiem phieu", "ban bau cu", "the le", "tellers", "scrutineers"}},
	},
	{
		part: Balloting, name: lang.Text{"Bỏ phiếu, công bố", "Voting and results"}, election: true,
		clues: clues{70: {
			"bo phieu", "kiem phieu", "ket qua bau", "^bau ban", "binh xet",
			"voting", "ballot", "^election", " election",
		}},
	},
	{
		part: NewHeads, name: lang.Text{"Trưởng, Phó năm sau", "Who leads next year"}, election: true,
		clues: clues{90: {
			"cong bo truong", "cong bo don vi truong", "cong bo quyet dinh", "bau truong",
			"bau don vi truong", "cu truong", "ban giao", "new heads",
		}},
		usual: func(m *Meeting) bool { return !m.Info.Form.Persons || m.Heads != nil },
	},
	{
		part: Pledging, name: lang.Text{"Ký giao ước", "Pledge"},
		clues: clues{120: {"giao uoc", "ky ket", "pledge"}},
		usual: func(m *Meeting) bool {
			return !m.Info.Form.Persons && m.Info.Locale.Lang() == lang.Vietnamese || m.Info.Pledge != ""
		},
	},
	{
		part: Directing, name: lang.Text{"Phát biểu chỉ đạo", "Instructions"},
		clues: clues{130: {"chi dao", "^ket luan", "directives"}},
	},
	{
		part: Closing, name: lang.Text{"Thông qua biên bản, bế mạc", "Closing"},
		clues: clues{140: {
			"be mac", "thong qua bien ban", "thong qua ket luan", "closing",
			"^close", "and close", "adjournment", "next meeting",
		}},
	},
	{part: Other, name: lang.Text{"Khác", "Other"}},
}

// Parts lists the parts an item may be about.
func Parts() []Part {
	all := make([]Part, len(parts))
	for i, row := range parts {
		all[i] = row.part
	}
	return all
}

func (p Part) row() partRow { return which(parts, func(row partRow) bool { return row.part == p }) }

// Name is what the part is called where one is chosen.
func (p Part) Name() lang.Text { return p.row().name }

// Rare reports whether few bodies have the part: it is offered only to a meeting that is About it.
func (p Part) Rare() bool { return p.row().usual != nil }

// About reports whether the meeting has to do with what items of a part are for. A conference of units may come to all of them; a
// meeting of persons has to do with scores, a pledge, or who leads in turn only where its agenda or its record says so, and is not
// to be asked for them otherwise.
func (m *Meeting) About(p Part) bool {
	if usual := p.row().usual; usual != nil {
		return usual(m) || m.onAgenda(p)
	}
	return !m.Info.Form.Persons || m.onAgenda(p)
}

// PartOf tells what part of a conference an item of this name is: Other where its name does not tell.
func PartOf(item string) Part {
	said := "^" + name.Search(item)
	found, lowest := Other, math.MaxInt
	for _, row := range parts {
		for rank, words := range row.clues {
			if rank < lowest && slices.ContainsFunc(words, func(w string) bool { return strings.Contains(said, w) }) {
				found, lowest = row.part, rank
			}
		}
	}
	return found
}

// withParts is the kind of an event that has these items. No version of an event takes a new word, so a part that was added makes a
// version of its own, which bears its name: "item-inserted/1/lunch".
func withParts(kind string, items ...NewItem) string {
	var added []string
	for _, it := range items {
		if it.Part.row().added {
			added = append(added, "/"+string(it.Part))
		}
	}
	slices.Sort(added)
	return kind + strings.Join(slices.Compact(added), "")
}

// ListedKind is the kind of an event as Kinds lists it: without the added parts of the agenda that it names.
func ListedKind(kind string) string {
	if at := strings.LastIndex(kind, "/"); at >= 0 && Part(kind[at+1:]).row().added {
		return ListedKind(kind[:at])
	}
	return kind
}

// business is the item to which what happens now belongs: the one under way or, between items, the one that was last.
func (m *Meeting) business() ID {
	var last *Item
	for _, it := range m.Items {
		switch {
		case it.State() == ItemRunning:
			return it.ID
		case len(it.Spans) > 0 && (last == nil || latest(it.Spans).After(latest(last.Spans))):
			last = it
		}
	}
	if last == nil {
		return ""
	}
	return last.ID
}

// begunAbout are the items of a part that have begun, in the order of the agenda.
func (m *Meeting) begunAbout(p Part) []*Item {
	return where(m.Items, func(it *Item) bool { return it.Part == p && len(it.Spans) > 0 })
}

// itemOf is the item in which a piece of business is recorded: the one about that part, once it has begun, even where the
// piece comes between items or while another runs; else the one under way, or that was last.
func (m *Meeting) itemOf(p Part) ID {
	if begun := m.begunAbout(p); len(begun) > 0 {
		return begun[0].ID
	}
	return m.business()
}

// ItemAbout is the item of a part that was begun first, or empty. What has no moment of its own belongs there, such as the scores.
func (m *Meeting) ItemAbout(p Part) ID {
	begun := m.begunAbout(p)
	if len(begun) == 0 {
		return ""
	}
	return slices.MinFunc(begun, func(a, b *Item) int { return a.Spans[0].From.Compare(b.Spans[0].From) }).ID
}

// Belongs is the item to which something belongs that is about one of these parts, the likeliest first. That is the item it was
// recorded in, unless that is about something else and one about the likeliest part on the agenda has begun. This may have been
// later, so the answer is not kept with what is recorded.
func (m *Meeting) Belongs(recorded ID, about ...Part) ID {
	if it := m.Item(recorded); it != nil && slices.Contains(about, it.Part) {
		return recorded
	}
	for _, p := range about {
		if m.onAgenda(p) {
			return cmp.Or(m.ItemAbout(p), recorded)
		}
	}
	return recorded
}

// onAgenda reports whether there is an item of a part, be it skipped.
func (m *Meeting) onAgenda(p Part) bool {
	return slices.ContainsFunc(m.Items, func(it *Item) bool { return it.Part == p })
}
