package meeting

import (
	"cmp"
	"math"
	"slices"
	"strings"

	"thuky/meeting/lang"
	"thuky/meeting/name"
)

// Part is the type of business that an agenda item deals with. The UI uses it
// to offer the matching screen.
type Part string

// The parts of a year-end conference, in the usual order.
const (
	RollCall   Part = "roll-call"  // attendance (ổn định tổ chức, điểm danh)
	Opening    Part = "opening"    // introductions and adoption of the agenda (tuyên bố lý do, giới thiệu đại biểu)
	Report     Part = "report"     // reports (báo cáo)
	LastTime   Part = "minutes"    // approval of the previous minutes (thông qua biên bản lần họp trước)
	FollowUp   Part = "follow-ups" // review of earlier actions and pledges (kiểm điểm ý kiến chỉ đạo, giao ước)
	Discussion Part = "discussion" // discussion and speeches (thảo luận, tham luận)
	Scores     Part = "scores"     // approval of the score table (thông qua bảng điểm)
	Nomination Part = "nomination" // nominations and withdrawals (đề cử, xin rút, chốt danh sách)
	Tellers    Part = "tellers"    // election of tellers (bầu Tổ kiểm phiếu)
	Balloting  Part = "balloting"  // voting, counting and results (bỏ phiếu, kiểm phiếu, công bố)
	NewHeads   Part = "heads"      // appointing or electing next year's heads (Trưởng, Phó năm sau)
	Pledging   Part = "pledging"   // signing the pledge (ký giao ước)
	Directing  Part = "directing"  // a leader's instructions (phát biểu chỉ đạo)
	Closing    Part = "closing"    // approval of the minutes and close (thông qua biên bản, bế mạc)
	Other      Part = "other"
)

// partInfo describes a Part. The chair's script for the part is not here: it is
// the phrase whose key is "chair." followed by the Part.
type partInfo struct {
	part     Part
	name     lang.Text // the label in pickers
	keywords keywords

	preliminary bool // precedes the main business; carried-over items go after it
	election    bool // left off the next agenda if no seats remain to be filled
	hasSteps    bool // the record is filled in, or minuted, under an item of this part
	addedLater  bool // newer than the first record format; see kindWithParts

	// relevantTo reports whether a meeting uses the part even without an agenda
	// item for it. It is set only for parts that few organisations use.
	relevantTo func(*Meeting) bool
}

// keywords maps a rank to phrases that identify a part in an item's name. The
// phrases are in the form that name.Search returns, and a leading "^" anchors
// one to the start of the name. The match with the lowest rank wins: "thông qua
// bảng điểm" is Scores, and "Giới thiệu Trưởng Cụm" is Opening whatever else it
// contains.
type keywords map[int][]string

// partTable describes every Part, in the order in which pickers list them.
var partTable = []partInfo{
	{
		part: RollCall, name: lang.Text{"Điểm danh", "Roll call"}, preliminary: true,
		hasSteps: true,
		keywords: keywords{20: {"diem danh", "on dinh to chuc", "roll call", "attendance", "apologies"}},
	},
	{
		part: Opening, name: lang.Text{"Khai mạc, giới thiệu", "Opening"}, preliminary: true,
		keywords: keywords{
			10:  {"^gioi thieu", "^tuyen bo ly do", "^khai mac", "^call to order"},
			160: {"khai mac", "chao co", "thong qua chuong trinh", "bau doan chu tich", "opening"},
		},
	},
	{
		part: LastTime, name: lang.Text{"Biên bản lần trước", "Minutes of the last meeting"}, preliminary: true,
		keywords: keywords{40: {
			"^minutes", "the minutes", "bien ban hoi nghi truoc", "bien ban cuoc hop truoc",
			"bien ban phien hop truoc", "bien ban ky truoc", "bien ban lan truoc", "bien ban ngay",
		}},
	},
	{
		part: Report, name: lang.Text{"Báo cáo", "Report"},
		keywords: keywords{110: {"trinh bay"}, 150: {"bao cao", "phuong huong", "report"}},
	},
	{
		part: FollowUp, name: lang.Text{"Kiểm điểm việc đã giao", "Actions from the last meeting"}, preliminary: true,
		hasSteps: true,
		keywords: keywords{30: {
			"kiem diem viec", "kiem diem nhiem vu", "viec thuc hien y kien chi dao", "viec da giao",
			"viec hoi nghi truoc",
			"follow up", "^action", "matters arising", "unfinished business",
		}},
	},
	{
		part: Discussion, name: lang.Text{"Thảo luận", "Discussion"},
		keywords: keywords{100: {
			"thao luan", "tham luan", "gop y", "y kien cac don vi", "discussion",
			"any other business", "aob", "general business", "new business",
		}},
	},
	{
		part: Scores, name: lang.Text{"Bảng điểm", "Scores"},
		hasSteps: true,
		keywords: keywords{50: {"bang diem", "cham diem", "diem thi dua", "scores"}},
		relevantTo: func(m *Meeting) bool {
			return m.Info.conventions().expectsAllParts || len(m.Criteria)+len(m.Register) > 0
		},
	},
	{
		part: Nomination, name: lang.Text{"Đề cử", "Nominations"}, election: true,
		hasSteps: true,
		keywords: keywords{80: {"de cu", "ung cu", "xin rut", "chot danh sach", "nomination"}},
	},
	{
		part: Tellers, name: lang.Text{"Bầu Tổ kiểm phiếu", "Appointing tellers"}, election: true,
		hasSteps: true,
		keywords: keywords{60: {"to kiem phieu", "ban kiem phieu", "ban bau cu", "the le", "tellers", "scrutineers"}},
	},
	{
		part: Balloting, name: lang.Text{"Bỏ phiếu, công bố", "Voting and results"}, election: true,
		hasSteps: true,
		keywords: keywords{70: {
			"bo phieu", "kiem phieu", "ket qua bau", "^bau ban", "binh xet",
			"voting", "ballot", "^election", " election",
		}},
	},
	{
		part: NewHeads, name: lang.Text{"Trưởng, Phó năm sau", "Who leads next year"}, election: true,
		hasSteps: true,
		keywords: keywords{90: {
			"cong bo truong", "cong bo don vi truong", "cong bo quyet dinh", "bau truong",
			"bau don vi truong", "cu truong", "ban giao", "new heads",
		}},
		relevantTo: func(m *Meeting) bool { return m.Info.conventions().expectsAllParts || m.Heads != nil },
	},
	{
		part: Pledging, name: lang.Text{"Ký giao ước", "Pledge"},
		hasSteps:   true,
		keywords:   keywords{120: {"giao uoc", "ky ket", "pledge"}},
		relevantTo: func(m *Meeting) bool { return m.Info.conventions().expectsPledge || m.Info.Pledge != "" },
	},
	{
		part: Directing, name: lang.Text{"Phát biểu chỉ đạo", "Instructions"},
		keywords: keywords{130: {"chi dao", "^ket luan", "directives"}},
	},
	{
		part: Closing, name: lang.Text{"Thông qua biên bản, bế mạc", "Closing"},
		keywords: keywords{140: {
			"be mac", "thong qua bien ban", "thong qua ket luan", "closing",
			"^close", "and close", "adjournment", "next meeting",
		}},
	},
	{part: Other, name: lang.Text{"Khác", "Other"}},
}

// Parts returns every Part, in the order in which pickers list them.
func Parts() []Part {
	list := make([]Part, len(partTable))
	for i, row := range partTable {
		list[i] = row.part
	}
	return list
}

func (p Part) info() partInfo {
	return findFunc(partTable, func(row partInfo) bool { return row.part == p })
}

// Name returns the part's label for pickers.
func (p Part) Name() lang.Text { return p.info().name }

// Rare reports whether few organisations use the part. A rare part is offered
// only if [Meeting.About] returns true for it.
func (p Part) Rare() bool { return p.info().relevantTo != nil }

// About reports whether part p is relevant to the meeting. Any part may be
// relevant to a conference of organisations. For a meeting of persons, parts
// such as scores, the pledge and rotating heads are relevant only if its agenda
// or record includes them, so that it is not prompted for them needlessly.
func (m *Meeting) About(p Part) bool {
	if usual := p.info().relevantTo; usual != nil {
		return usual(m) || m.hasItemOfPart(p)
	}
	return m.Info.conventions().expectsAllParts || m.hasItemOfPart(p)
}

// PartOf guesses the Part of an agenda item from its name. It returns Other if
// no keyword matches.
func PartOf(item string) Part {
	searched := "^" + name.Search(item)
	found, lowest := Other, math.MaxInt
	for _, row := range partTable {
		for rank, words := range row.keywords {
			inName := func(keyword string) bool { return strings.Contains(searched, keyword) }
			if rank < lowest && slices.ContainsFunc(words, inName) {
				found, lowest = row.part, rank
			}
		}
	}
	return found
}

// kindWithParts returns the event type for a payload that contains items. An
// existing event version never accepts new values, so each newer part in items
// is appended to kind to form a new version: "item-inserted/1/lunch".
func kindWithParts(kind string, items ...NewItem) string {
	var added []string
	for _, it := range items {
		if it.Part.info().addedLater {
			added = append(added, "/"+string(it.Part))
		}
	}
	slices.Sort(added)
	return kind + strings.Join(slices.Compact(added), "")
}

// ListedKind returns kind as [Kinds] lists it, without any suffixes that name
// newer agenda parts.
func ListedKind(kind string) string {
	if at := strings.LastIndex(kind, "/"); at >= 0 && Part(kind[at+1:]).info().addedLater {
		return ListedKind(kind[:at])
	}
	return kind
}

// currentItemID returns the item under which new events are minuted: the
// running item or, between items, the one that ran last. It returns "" if no
// item has begun.
func (m *Meeting) currentItemID() ID {
	var last *Item
	for _, it := range m.Items {
		switch {
		case it.State() == ItemRunning:
			return it.ID
		case len(it.Spans) > 0 && (last == nil || lastSpanTime(it.Spans).After(lastSpanTime(last.Spans))):
			last = it
		}
	}
	if last == nil {
		return ""
	}
	return last.ID
}

// begunItems returns the items of part p that have begun, in agenda order.
func (m *Meeting) begunItems(p Part) []*Item {
	return filter(m.Items, func(it *Item) bool { return it.Part == p && len(it.Spans) > 0 })
}

// itemIDForPart returns the item under which business of part p is minuted.
// This is the first item of that part that has begun, even if it is no longer
// running. If there is none, it is the current item.
func (m *Meeting) itemIDForPart(p Part) ID {
	if begun := m.begunItems(p); len(begun) > 0 {
		return begun[0].ID
	}
	return m.currentItemID()
}

// ItemAbout returns the item of part p that began first, or "" if none has
// begun. Content without a time of its own, such as the scores, is minuted
// there.
func (m *Meeting) ItemAbout(p Part) ID {
	begun := m.begunItems(p)
	if len(begun) == 0 {
		return ""
	}
	return slices.MinFunc(begun, func(a, b *Item) int { return a.Spans[0].From.Compare(b.Spans[0].From) }).ID
}

// Belongs returns the item under which to minute something that was entered
// during the item recorded and concerns one of the given parts, the most likely
// first.
//
// If that item has one of the parts, Belongs returns it. Otherwise Belongs
// takes the most likely part that is on the agenda and returns its item, or
// recorded if no item of that part has begun. That item may begin later, so the
// result is computed on demand rather than stored.
func (m *Meeting) Belongs(recorded ID, about ...Part) ID {
	if it := m.Item(recorded); it != nil && slices.Contains(about, it.Part) {
		return recorded
	}
	for _, p := range about {
		if m.hasItemOfPart(p) {
			return cmp.Or(m.ItemAbout(p), recorded)
		}
	}
	return recorded
}

// hasItemOfPart reports whether the agenda has an item of part p, even a
// skipped one.
func (m *Meeting) hasItemOfPart(p Part) bool {
	return slices.ContainsFunc(m.Items, func(it *Item) bool { return it.Part == p })
}
