package markup_test

import (
	"slices"
	"strings"
	"testing"

	"thuky/meeting/markup"
)

// tidyCases holds texts with "⏎" between their lines. An empty want means that
// nothing changes.
var tidyCases = []struct{ name, text, want string }{
	{"paragraph", "đề nghị các đơn vị gửi hồ sơ trước hạn", "Đề nghị các đơn vị gửi hồ sơ trước hạn."},
	{"stray spaces", "It ran late , so we use .NET ; or 3 , 4 .", "It ran late, so we use .NET; or 3 , 4 ."},
	{"space after address", "See www.example.org/a , or write to clerk@example.org .", ""},
	{"dotted blank", "The pledge was signed by . . . . .", ""},
	{"care of", "c/o Lantern Guild, Mill Loft.", ""},
	{"comrade", "đ/c Mận báo cáo.", "Đ/c Mận báo cáo."},
	{"short sentence", "noted.", "Noted."},
	{"two short paragraphs", "The plan had been circulated⏎noted", "The plan had been circulated.⏎Noted."},
	{"three short paragraphs", "Mill Loft⏎4 Kite Lane⏎Eastwick⏎It is let.⏎Noted", "Mill Loft⏎4 Kite Lane⏎Eastwick⏎It is let.⏎Noted."},
	{
		"mixed list", "a) The hedges were cut back in the spring⏎b) gates (two)⏎c) Was it 50%?",
		"a) The hedges were cut back in the spring.⏎b) Gates (two).⏎c) Was it 50%?",
	},
	{
		"lead-in", "Kết quả:⏎- Đạt yêu cầu.⏎- tồn tại, hạn chế:⏎- Phong trào chưa đồng đều giữa các đơn vị",
		"Kết quả:⏎- Đạt yêu cầu.⏎Tồn tại, hạn chế:⏎- Phong trào chưa đồng đều giữa các đơn vị.",
	},
	{"emphasis", "**all** members must renew by the *end of May*", "**All** members must renew by the *end of May*."},
	{"name", "iPhone users cannot open the new agenda", "iPhone users cannot open the new agenda."},
	{
		"figures", "- 24 schemes were approved during the year⏎- 3 were refused.",
		"- 24 schemes were approved during the year.⏎- 3 were refused.",
	},
	{
		"figure and one slip", "- 24 schemes were approved during the year⏎- three were refused",
		"- 24 schemes were approved during the year.⏎- Three were refused.",
	},
	{"colon above a nested list", "- Repairs:⏎+ Gate⏎+ Fence", ""},
	{"nested colon", "1. Repairs⏎- Gate⏎- Still to do:⏎- Fence.⏎2. Dues", "1. Repairs⏎- Gate.⏎- Still to do:⏎- Fence.⏎2. Dues"},
	{"numbered colon", "1. Repairs:⏎2. Dues:", ""},
	{"semicolons", "- To cut back the hedges in the spring;⏎- to mend the gate; and⏎- to paint it", ""},
	{"lower case", "- cut back the hedges before the spring⏎- mend the gate", ""},
	{"fragments", "Repairs⏎- Hedges⏎- the gate", ""},
	{"addresses", "www.example.org has the agenda, as has https://example.org/a⏎clerk@example.org", ""},
	{"other blocks", "# the report of the treasurer for the year⏎> we shall never raise the subscription⏎" +
		"| the lamp that stands beside the gate | 31 |⏎\\the line that must stay exactly as it is", ""},
	{"headings", "**Report of the treasurer for the year**⏎1. Report of the secretary for the year⏎Taken as read.⏎" +
		"Repairs that were made during the year⏎- Gate", ""},
}

// tidy tidies a text that has "⏎" between its lines.
func tidy(text string, scope markup.TidyScope) string {
	return strings.Join(markup.TidyCapitalsAndFullStops(strings.Split(text, "⏎"), scope), "⏎")
}

func TestTidy_EveryLineMakesNoExceptionForLists(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"Tồn tại:⏎- phong trào chưa đều⏎- thiếu điển hình": "Tồn tại:⏎- Phong trào chưa đều.⏎- Thiếu điển hình.",
		"- đăng ký thi đua;⏎- sơ kết sáu tháng":            "- Đăng ký thi đua;⏎- Sơ kết sáu tháng.",
		"Về sớm⏎Ô. Khoa: đồng ý⏎B. Lan: không⏎Hết.":        "Về sớm.⏎Ô. Khoa: đồng ý.⏎B. Lan: không.⏎Hết.",
		"kết quả⏎- Tốt⏎| số | 3 |":                         "Kết quả⏎- Tốt⏎| số | 3 |",
	} {
		if got := tidy(text, markup.EveryLine); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}

func TestTidy_Cases(t *testing.T) {
	t.Parallel()
	for _, c := range tidyCases {
		want := c.want
		if want == "" {
			want = c.text
		}
		if got := tidy(c.text, markup.SentencesOnly); got != want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, got, want)
		}
	}
}

func FuzzTidy_KeepsWords(f *testing.F) {
	for _, c := range tidyCases {
		f.Add(strings.ReplaceAll(c.text, "⏎", "\n"))
	}
	words := func(line string) string {
		return strings.ToUpper(strings.Trim(strings.Join(strings.Fields(line), ""), "-+*•–."))
	}
	f.Fuzz(func(t *testing.T, text string) {
		lines := strings.Split(text, "\n")
		for _, scope := range []markup.TidyScope{markup.SentencesOnly, markup.EveryLine} {
			tidied := markup.TidyCapitalsAndFullStops(lines, scope)
			if !slices.EqualFunc(lines, tidied, func(a, b string) bool { return words(a) == words(b) }) {
				t.Errorf("Tidy(%q, %d) = %q", lines, scope, tidied)
			}
		}
	})
}
