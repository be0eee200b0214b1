package meeting

import (
	"cmp"
	"slices"
	"strings"
	"sync"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lang"
)

// Say says a text of ours as the meeting's own people would: our texts speak of a conference (Hội nghị) of units, and in English
// of the members' meeting. Arguments that are texts of ours too are said so; what somebody typed is a string, or the same in every
// language, and stays.
func (f Form) Say(l lang.Lang, t lang.Text, args ...any) string {
	return f.worded(l, t).In(l, f.Worded(l, args)...)
}

// Worded gives the texts of ours among some values in the words of the form.
func (f Form) Worded(l lang.Lang, values []any) []any {
	if f.usual() {
		return values
	}
	values = slices.Clone(values)
	for i, v := range values {
		if t, ok := v.(lang.Text); ok {
			values[i] = f.worded(l, t)
		}
	}
	return values
}

// usual reports whether our texts fit the meeting as they are.
func (f Form) usual() bool { return !f.Persons && f.Member == "" && f.Called == "" }

func (f Form) worded(l lang.Lang, t lang.Text) lang.Text {
	if f.usual() || t == lang.Same(t[l]) {
		return t
	}
	said := unquoted(t[l], f.replacer(l).Replace)
	if first, _ := utf8.DecodeRuneInString(t[l]); unicode.IsUpper(first) {
		said = capital(said)
	}
	t[l] = said
	return t
}

// unquoted changes a text but for what is quoted in it, which somebody typed, or is to type.
func unquoted(text string, change func(string) string) string {
	before, rest, opened := strings.Cut(text, "“")
	quoted, after, closed := strings.Cut(rest, "”")
	if !opened || !closed {
		return change(text)
	}
	return change(before) + "“" + quoted + "”" + unquoted(after, change)
}

// replacers are kept for the forms that are spoken: a screen says hundreds of texts.
var replacers sync.Map

func (f Form) replacer(l lang.Lang) *strings.Replacer {
	key := struct {
		Form
		lang.Lang
	}{f, l}
	made, known := replacers.Load(key)
	if !known {
		made, _ = replacers.LoadOrStore(key, strings.NewReplacer(f.words(l)...))
	}
	return made.(*strings.Replacer)
}

// words are the pairs of a word of ours and what stands for it, the longest of several first.
func (f Form) words(l lang.Lang) []string {
	pairs := slices.Clone(placeholders[l])
	if f.Concludes() && l == lang.Vietnamese {
		pairs = append(pairs, concluding...)
	}
	if f.Called == congress && l == lang.Vietnamese {
		pairs = append(pairs, ofCongress...)
	}
	if f.Persons {
		pairs = append(pairs, ofPersons[l]...)
	}
	if l == lang.English {
		member, called := cmp.Or(f.Member, "member"), cmp.Or(f.Called, "meeting")
		return append(pairs, "member", member, "Member", capital(member), "meeting", called, "Meeting", capital(called))
	}
	if member := f.Member; f.Persons || member != "" {
		member = cmp.Or(member, "thành viên")
		pairs = append(pairs, "CÁC ĐƠN VỊ", "CÁC "+strings.ToUpper(member),
			"đơn vị thành viên", member, "Đơn vị thành viên", capital(member), "đơn vị", member, "Đơn vị", capital(member))
	}
	if called := f.Called; called != "" {
		pairs = append(pairs, ". Hội nghị", ". "+capital(called), "Hội nghị", called, "hội nghị", called)
	}
	return pairs
}

// working is what a meeting is called that only has work to do: it begins and ends, where others are opened and closed.
const working = "cuộc họp"

// Concludes reports whether the members meet to work, as a staff does (họp giao ban): who chairs concludes and gives tasks, where
// other meetings decide.
func (f Form) Concludes() bool { return f.Persons && f.Called == working }

// concluding is what has to be said otherwise of such a meeting.
var concluding = []string{
	"khai mạc, bắt đầu", "bắt đầu cuộc họp,",
	"khai mạc", "bắt đầu", "Khai mạc", "Bắt đầu",
	"bế mạc", "kết thúc", "Bế mạc", "Kết thúc",
	"QUYẾT ĐỊNH", "KẾT LUẬN", "Quyết định", "Kết luận", "quyết định", "kết luận",
}

// congress is what the highest meeting of an association is called.
const congress = "đại hội"

// ofCongress is what has to be said otherwise of one.
var ofCongress = []string{
	"Tổ trưởng kiểm phiếu", "Trưởng Ban kiểm phiếu", "Tổ kiểm phiếu", "Ban kiểm phiếu", "TỔ KIỂM PHIẾU", "BAN KIỂM PHIẾU",
	"Tổ trưởng", "Trưởng ban", "TỔ TRƯỞNG", "TRƯỞNG BAN",
}

// placeholders are where a paper's sentence is filled in: they keep their names.
var placeholders = [...][]string{
	lang.Vietnamese: {"{đơn vị}", "{đơn vị}", "{hội nghị}", "{hội nghị}", "{danh hiệu}", "{danh hiệu}", "{số danh hiệu}", "{số danh hiệu}"},
	lang.English:    {"{members}", "{members}", "{membership}", "{membership}", "{meeting}", "{meeting}"},
}

// ofPersons is what has to be said otherwise where a member is a person: nobody represents her, and who stands for election is
// no unit.
var ofPersons = [...][]string{
	lang.Vietnamese: {
		"chính đơn vị mình", "chính mình",
		"Tên đơn vị", "Họ tên",
		"tên đơn vị", "họ tên",
		"người đại diện", "người dự",
		"đại diện", "dự thay",
		"Chức vụ, đơn vị", "Chức vụ, nơi công tác",
		"sửa đơn vị, người dự", "sửa họ tên, chức vụ",
		"Trưởng, Phó", "người đứng đầu, cấp phó",
		"Đại biểu, khách mời", "Khách mời",
		"Đại biểu", "Khách mời",
		"ý kiến chỉ đạo, nội dung giao ước", "nhiệm vụ",
		"ý kiến chỉ đạo, cam kết", "nhiệm vụ",
		"Ý KIẾN CHỈ ĐẠO, GIAO ƯỚC", "NHIỆM VỤ",
		"Ý kiến chỉ đạo của {người}", "Nhiệm vụ do {người} giao",
		"Ý kiến chỉ đạo", "Nhiệm vụ",
		"ý kiến chỉ đạo", "nhiệm vụ",
		"Người chỉ đạo", "Người giao",
		"Danh hiệu, chức danh", "Nội dung bỏ phiếu",
		"Danh hiệu, hình thức", "Danh hiệu, hình thức",
		"danh hiệu bỏ phiếu", "nội dung bỏ phiếu",
		"Danh hiệu", "Nội dung bỏ phiếu",
		"danh hiệu", "nội dung bỏ phiếu",
		"Đại diện {số}", "Có {số}",
		"ĐẠI DIỆN ", "",
		"Người đại diện tự dự, không ủy quyền", "Không có người dự thay",
		"Người được ủy quyền dự thay", "Người dự thay",
		"ủy quyền dự thay", "người dự thay",
		"về sớm, ủy quyền", "về sớm, người dự thay",
		"(ủy quyền)", "(dự thay)",
		"đơn vị, cá nhân", "tập thể, cá nhân",
		"Đơn vị, cá nhân", "Tập thể, cá nhân",
		"%d đơn vị được đề cử", "%d người được đề cử",
		"Không đơn vị nào đạt", "Không ai đạt",
		"chưa có đơn vị đạt", "chưa có ai đạt",
		"đơn vị bằng phiếu", "người bằng phiếu",
		"đơn vị bằng nhau", "người bằng nhau",
		"đơn vị có điểm", "người có điểm",
		"những đơn vị đạt", "những người đạt",
	},
	lang.English: {
		"edit member, representative", "edit name, office",
		"The representative attends in person", "No substitute",
		"on itself", "on themselves",
		"an office or award", "a ballot",
		"office or award", "ballot",
		"Office or award", "Ballot",
		"offices or awards", "ballots",
		"Offices or awards", "Ballots",
	},
}

// capital begins a text with a capital.
func capital(s string) string {
	r, n := utf8.DecodeRuneInString(s)
	if n == 0 {
		return s
	}
	return string(unicode.ToUpper(r)) + s[n:]
}
