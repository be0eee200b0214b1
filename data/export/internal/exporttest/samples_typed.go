package exporttest

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"thuky/data/export/internal/layout"
	"thuky/data/export/internal/pdf"
	"thuky/meeting/lang"
	"thuky/meeting/markup"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/slice"
)

// TypedBlocks returns the blocks for text in the grammar of package markup. Its
// sub-headings get the given level.
func TypedBlocks(level int, text string) []document.Block {
	return slice.Map(markup.Parse(strings.Split(text, "\n")), func(b markup.Block) document.Block {
		runs := slice.Map(b.Spans, func(s markup.Span) document.Run {
			return document.Run{Text: s.Text, Bold: s.Bold, Italic: s.Italic, Link: s.Link}
		})
		switch b.Kind {
		case markup.Heading:
			return document.Heading{Level: level, Text: markup.Text(b.Spans)}
		case markup.ListItem:
			return document.Item{Runs: runs, Marker: b.Marker, Level: b.Level}
		case markup.TableBlock:
			return typedTable(b.Table)
		}
		return document.Paragraph{Runs: runs, Quote: b.Kind == markup.Quotation}
	})
}

func typedTable(typed *markup.Table) document.Table {
	t := document.Table{
		Columns: make([]document.Column, len(typed.Numeric)), Rows: typed.Rows, NoHeader: typed.Header == nil,
	}
	t.Merges = typed.Merges
	for i, numeric := range typed.Numeric {
		if numeric {
			t.Columns[i].Align = document.Right
		}
		if !t.NoHeader {
			t.Columns[i].Title = typed.Header[i]
		}
	}
	return t
}

// FoundationMinutes returns the minutes of a board, with five levels of
// headings, four of lists, links, a quoted resolution and two annexes.
func FoundationMinutes() paper.Document {
	return pdf.FitToPages(paper.Document{
		Lang: lang.English, File: "foundation",
		Letterhead: document.Letterhead{Agency: "THE PAPER MOON SEED FOUNDATION"},
		Heading:    "Minutes of the Board of Directors", Subject: []string{"16 April 2031"},
		Body: slices.Concat(TypedBlocks(1, "# Proceedings"), TypedBlocks(2, `# 1. Opening
The meeting was due at 15:00 UTC. The Chair, Philippa Starlingale, found a quorum and opened it at 15:09.
# 2. Attendance
- **Directors present:** Philippa Starlingale, Ambrose Nettlefold, Cordelia Puffinby, Ignatius Vetchling
- **Guests:** none
# 3. Earlier minutes
A. **12 February 2031.** The draft is not ready.
B. **12 March 2031.** The draft is not ready.
# 4. Officers' reports`), TypedBlocks(3, `# A. Chair (Philippa Starlingale)
All three seed stores came through the winter without loss.
1. Growers keep asking whether they may sell what they raise from the Foundation's seed. She will draft an answer.
a) Beans and peas may be sold at a village market, provided that the packet names the Foundation as the source.
- This covers seed that has been saved for two seasons or more, and seedlings that have been raised from such seed.
+ Rare kinds need the consent of the committee, which meets in March and September and answers within a month.
b) Fruit trees may not.
3. The stores are insured.
10. The lease runs until 2040.
# B. Secretary (Ambrose Nettlefold)
The register of growers (https://example.org/papermoon/growers?year=2031&kind=all) is now up to date.`),
			TypedBlocks(4, "# B.1 Subscriptions"), TypedBlocks(5, `# Received by 31 March
| Growers | £1,500.20 |
| Refunds | -£120.00 |`), TypedBlocks(2, `# 6. Resolutions
> WHEREAS Quentin Pippinstall has asked to lay down the office of convener; and
> WHEREAS the committee has put forward Sabine Medlarby in his place;
> IT IS RESOLVED that Sabine Medlarby convene the Orchards Committee from 1 May 2031 for three years.
**Adopted unanimously.**
# 7. Business carried over
# 10. Close
The meeting was due to end at 16:00 UTC and ended at 16:21.`)),
		Signatures: []document.Signature{{Office: "Secretary", Name: "Ambrose Nettlefold"}},
		Receivers:  []string{"All directors"},
		Annexes: []document.Annex{
			{Title: "Attachment A: report of the Beans Committee", Body: TypedBlocks(2,
				`We hold 214 kinds of bean, 19 more than a year ago. In March we agreed on our aim:
> To keep every bean we are given alive, and to give it away again.`)},
			{Title: "Attachment B: report of the Orchards Committee", Body: TypedBlocks(2, `- What was done?
+ We grafted 60 pear trees.
+ We mapped the *north* orchard: www.example.org/map
- What comes next?
# Events
| Date | Place | Event |
|---|
| 3 May | Quince Hollow | Blossom count |
| 9 August | Damson Ferry | Budding class |`)},
		},
	})
}

// SubjectGroupMinutes returns the minutes of a school's subject group, with a
// table between two nested items, and an annex.
func SubjectGroupMinutes() paper.Document {
	return pdf.FitToPages(paper.Document{
		File: "to-chuyen-mon",
		Letterhead: document.Letterhead{
			Superior: "TRƯỜNG THCS CẦU VỒNG", Agency: "TỔ SỬ - ĐỊA",
			Number: "Số: 05/BB-TSĐ", PlaceDate: "Bến Mây, ngày 09 tháng 01 năm 2031",
		},
		Heading: "BIÊN BẢN", Subject: []string{"Họp tổ chuyên môn tháng 01 năm 2031 (chuẩn bị học kỳ II)"},
		Body: slices.Concat(TypedBlocks(1, `Tổ Sử - Địa họp lúc 14 giờ 15, ngày 09 tháng 01 năm 2031, tại phòng bản đồ.
- **Chủ trì:** Cô Hoa Thị Mai, Tổ trưởng. **Thư ký:** Thầy Hoa Văn Tùng, giáo viên Địa lí.
# I. PHỔ BIẾN VĂN BẢN
1. **Kế hoạch số 11/KH-CV ngày 03/01/2031 của nhà trường về học kỳ II**
- **Nội dung chính:** Mỗi khối có một buổi học ngoài lớp.
- **Việc của tổ:** Chọn địa điểm cho khối 6 và khối 7.
+ Khối 6 còn nhỏ, mỗi lớp cần thêm hai phụ huynh đi cùng; danh sách xem tại https://example.org/khoi-6 trước Tết.
* Gửi giấy mời trước một tuần.
2. **Thông báo số 12/TB-CV ngày 06/01/2031 của nhà trường về kiểm kê**
d) Kiểm kê đồ dùng dạy học trước kỳ nghỉ Tết.
đ) Lập danh mục bản đồ cần thay.
# II. NHÌN LẠI THÁNG 12
1. **Chuyên môn**
- Đã chấm và trả hết bài cuối học kỳ I. Phân công học kỳ II như sau:
| STT | Giáo viên | Môn, khối | Kiêm nhiệm | Tiết/tuần | Ghi chú |
|---|
| 1 | Hoa Thị Mai | Lịch sử 8, 9 | Tổ trưởng | 15 | |
| 2 | Hoa Văn Tùng | Địa lí 8, 9 | Thư ký tổ | 17 | |
| 3 | Hoa Thị Cúc | Lịch sử 6, 7 | Chủ nhiệm 6A | 14 | |
| 4 | Hoa Văn Trúc | Địa lí 6, 7 | Giữ phòng bản đồ | 17 | Từ tuần 20 |
- Hai nhóm môn đã dự giờ của nhau 06 tiết.
2. **Thi đua:** 04/04 thành viên xếp loại Tốt.
# IV. THẢO LUẬN`), TypedBlocks(2, "# 1. Buổi học ngoài lớp"), TypedBlocks(3, "# a) Địa điểm"),
			TypedBlocks(4, "# Khối 7"), TypedBlocks(5, `# Ý kiến
Thầy Hoa Văn Trúc (Địa lí) đề nghị:
> Nên ra bến đò cũ để học sinh tập đo dòng chảy, rồi về lớp vẽ lại khúc sông theo số liệu đã đo.
Cuộc họp kết thúc lúc 15 giờ 50. Thư ký đọc lại biên bản, không ai đề nghị sửa./.`)),
		Signatures: []document.Signature{
			{Office: "THƯ KÝ", Name: "Hoa Văn Tùng"}, {Office: "CHỦ TRÌ", Name: "Hoa Thị Mai"},
		},
		Receivers: []string{"Hiệu trưởng", "Lưu: tổ"},
		Annexes: []document.Annex{{Title: "Phụ lục: Bản đồ cần thay", Body: TypedBlocks(2, `| Bản đồ Việt Nam | 5 |
| Bản đồ thế giới | 4 |`)}},
	})
}

// TypedDocument returns an English document whose body is text in the grammar.
func TypedDocument(text string) paper.Document {
	return paper.Document{Lang: lang.English, File: "typed", Body: TypedBlocks(2, text)}
}

// NumberedWords returns n distinct words, separated by sep.
func NumberedWords(prefix string, n int, sep string) string {
	words := make([]string, n)
	for i := range words {
		words[i] = fmt.Sprintf("%s%dx", prefix, i)
	}
	return strings.Join(words, sep)
}

// AwkwardTables returns signed documents whose tables strain the page. Every
// word that ends in x is unique.
func AwkwardTables() (documents []paper.Document) {
	row := func(prefix string, n int) string { return "|" + NumberedWords(prefix, n, "|") + "\n" }
	tall := NumberedWords("a", 1500, " ")
	for name, text := range map[string]string{
		"wide":        row("Month", 14) + "|---|\n" + row("£1,500.", 14) + row("b", 14),
		"wider":       row("a", 70) + row("b", 70),
		"one-column":  "|" + NumberedWords("a", 90, "\n|"),
		"only-header": row("a", 2) + "|---|",
		"long-word":   "| a1x | " + strings.Repeat("W", 400) + " | b1x |",
		"tall-row":    "| a1x | b1x |\n|---|\n| c1x | " + NumberedWords("d", 1500, " ") + "\n| e1x | f1x |",
		"tall-header": "| a1x | " + NumberedWords("b", 1500, " ") + "\n|---|\n| c1x | d1x |",
		"merged-wide": "| a1x | b1x " + strings.Repeat("|<< ", 13) + "\n|---|\n|^^ a1x " + row("Month", 14) +
			row("£1,500.", 15),
		"merged-long": "| a1x | " + NumberedWords("b", 90, "\n|^^ a1x | "),
		"merged-tall": "| " + tall + " | b1x\n|^^ " + tall + " | c1x",
		"tall-after":  row("a", 2) + NumberedWords("b", 1500, " "),
	} {
		d := TypedDocument(text)
		d.File, d.Signatures = name, []document.Signature{{Office: "Chair", Name: "z1x"}}
		documents = append(documents, pdf.FitToPages(d))
	}
	return documents
}

// CheckAllWordsPrinted checks that the PDF file has each unique word of d in one
// piece, and all its letters W.
func CheckAllWordsPrinted(t *testing.T, d paper.Document, file string) {
	t.Helper()
	printed := PDFToText(t, "-raw", file) // which omits text beyond the page
	words := strings.Fields(printed)
	for word := range strings.FieldsSeq(layout.Text(d)) {
		if strings.HasSuffix(word, "x") && !slices.Contains(words, word) {
			t.Errorf("%s: %q is missing or broken", d.File, word)
			return
		}
	}
	if strings.Count(printed, "W") != strings.Count(layout.Text(d), "W") {
		t.Errorf("%s: the long word is cut off", d.File)
	}
}
