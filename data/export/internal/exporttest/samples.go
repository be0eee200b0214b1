package exporttest

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"sync"

	"thuky/data/demo"
	"thuky/data/export/internal/layout"
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
)

// MemberNames lists the thirteen members of an emulation cluster in the
// Ministry of Justice.
var MemberNames = []string{
	"Văn phòng Bộ", "Vụ Pháp luật hình sự - hành chính", "Vụ Pháp luật dân sự - kinh tế", "Vụ Tổ chức cán bộ",
	"Vụ Các vấn đề chung về xây dựng pháp luật", "Cục Kế hoạch - Tài chính", "Vụ Pháp luật quốc tế",
	"Cục Công tác phía Nam", "Vụ Hợp tác quốc tế", "Thanh tra Bộ", "Cục Công nghệ thông tin",
	"Vụ Thi đua - Khen thưởng", "Văn phòng Đảng - Đoàn thể",
}

// VoteShares lists 13, 12, … 1 out of 13 votes as percentages.
var VoteShares = []string{
	"100,00%", "92,31%", "84,62%", "76,92%", "69,23%", "61,54%", "53,85%", "46,15%", "38,46%", "30,77%", "23,08%",
	"15,38%", "7,69%",
}

// SampleMinutes returns draft minutes with headings, paragraphs, lists, tables
// and long Vietnamese names. The votes are invented.
func SampleMinutes() paper.Document {
	attendance := document.Table{
		Caption: "Bảng 1. Thành phần tham dự có quyền biểu quyết",
		Columns: []document.Column{
			{Title: "STT", Width: 2, Align: document.Center},
			{Title: "Đơn vị", Width: 9},
			{Title: "Đại diện", Width: 7},
			{Title: "Có mặt", Width: 3, Align: document.Center},
		},
	}
	votes := document.Table{
		Caption: "Bảng 2. Kết quả bỏ phiếu đề nghị tặng Cờ thi đua Ngành Tư pháp",
		Columns: []document.Column{
			{Title: "STT", Width: 3, Align: document.Center},
			{Title: "Đơn vị", Width: 12},
			{Title: "Đồng ý", Width: 4, Align: document.Right},
			{Title: "Không đồng ý", Width: 4, Align: document.Right},
			{Title: "Tỷ lệ", Width: 5, Align: document.Right},
			{Title: "Kết luận", Width: 5, Align: document.Center},
		},
	}

	for i, u := range MemberNames {
		attendance.Rows = append(attendance.Rows, []string{
			fmt.Sprint(i + 1), u, "Nguyễn Trần Phương Thảo Nguyên", "x",
		})
		votes.Rows = append(votes.Rows, []string{
			fmt.Sprint(i + 1), u, fmt.Sprint(13 - i), fmt.Sprint(i), VoteShares[i], "",
		})
	}
	for i := range 4 {
		votes.Rows[i][5] = "đề nghị"
	}

	return paper.Document{
		File:  "bien-ban-hoi-nghi",
		Draft: true,
		Letterhead: document.Letterhead{
			Superior: "KHỐI CÁC ĐƠN VỊ THUỘC BỘ TƯ PHÁP", Agency: "CỤM THI ĐUA SỐ 1", Number: "Số: ……/BB-CTĐ1",
		},
		Heading: "BIÊN BẢN",
		Subject: []string{
			"Hội nghị tổng kết công tác thi đua, khen thưởng năm 2020",
			"và ký kết giao ước thi đua năm 2021 của Cụm thi đua số 1",
		},
		Notice: "Số liệu trong văn bản này là số liệu minh họa",
		Body: []document.Block{
			document.Paragraph{Runs: []document.Run{
				{Text: "Thời gian bắt đầu:", Bold: true}, {Text: " 14 giờ 00, ngày 18 tháng 12 năm 2020."},
			}},
			document.Paragraph{Runs: []document.Run{
				{Text: "Địa điểm:", Bold: true},
				{Text: " Phòng họp tầng 5, trụ sở Bộ Tư pháp, 58-60 Trần Phú, Ba Đình, Hà Nội."},
			}},
			document.Heading{Level: 1, Text: "I. THÀNH PHẦN THAM DỰ"},
			document.Dash("Chủ trì (chủ tọa): ông Bạch Quốc An, Vụ trưởng Vụ Pháp luật quốc tế, Trưởng Cụm;"),
			document.Dash("Thư ký (người ghi biên bản): bà Lê Thị Hoàng Yến, chuyên viên chính " +
				"Cục Kế hoạch - Tài chính, là đơn vị Phó Trưởng Cụm năm 2020."),
			attendance,
			document.Heading{Level: 1, Text: "II. NỘI DUNG HỘI NGHỊ"},
			document.Heading{Level: 2, Text: "1. Báo cáo tổng kết năm 2020 và phương hướng năm 2021"},
			document.Text("Thay mặt Cụm, Phó Trưởng Cụm trình bày báo cáo tổng kết. " +
				"Các phong trào thi đua theo chuyên đề còn ít, " +
				"chưa đều giữa các đơn vị; việc phát hiện điển hình tiên tiến để nhân rộng còn chậm. Năm 2021, Cụm đổi mới " +
				"nội dung và hình thức tổ chức phong trào, gắn với nhiệm vụ chính trị của từng đơn vị."),
			document.Heading{Level: 2, Text: "2. Bỏ phiếu bình xét, suy tôn"},
			document.Heading{Level: 3, Text: "a) Cờ thi đua Ngành Tư pháp"},
			document.Paragraph{Runs: []document.Run{
				{Text: "Phát ra 13 phiếu, thu về 13 phiếu, hợp lệ 13 phiếu. Hội nghị thống nhất "},
				{Text: "đề nghị tặng", Bold: true, Italic: true},
				{Text: " các đơn vị sau ("},
				{Text: "xếp theo số phiếu từ cao xuống thấp", Italic: true},
				{Text: "):"},
			}},
			votes,
			document.Text("Hội nghị kết thúc vào 16 giờ 45, ngày 18 tháng 12 năm 2020. " +
				"Biên bản đã được đọc lại, toàn thể đại biểu nhất trí thông qua./."),
		},
		Signatures: []document.Signature{
			{Office: "THƯ KÝ", Hint: "(Ký, ghi rõ họ tên)", Name: "Lê Thị Hoàng Yến"},
			{Office: "CHỦ TỌA", Hint: "(Ký, ghi rõ họ tên)", Name: "Bạch Quốc An"},
		},
		Receivers: []string{"Vụ Thi đua - Khen thưởng (để báo cáo)", "Các đơn vị thuộc Cụm", "Lưu: VT, hồ sơ Cụm"},
	}
}

// SampleProposal returns a typical official document, with a place and date,
// and one signature with the recipients on its left.
func SampleProposal() paper.Document {
	return paper.Document{
		File: "to-trinh",
		Letterhead: document.Letterhead{
			Superior: "BỘ TƯ PHÁP", Agency: "BAN TỔ CHỨC HỘI NGHỊ TỔNG KẾT CỤM THI ĐUA SỐ 1",
			Number: "Số: 05/TTr-CTĐ1", PlaceDate: "Hà Nội, ngày 05 tháng 01 năm 2021",
		},
		Heading: "TỜ TRÌNH",
		Subject: []string{
			"Về việc đề nghị tặng Cờ thi đua của Chính phủ và Cờ thi đua Ngành Tư pháp cho các tập thể có thành tích xuất sắc trong phong trào thi đua năm 2020",
		},
		Body: []document.Block{
			document.Text("Căn cứ kết quả bỏ phiếu tại Hội nghị ngày 18 tháng 12 năm 2020, " +
				"Cụm thi đua số 1 đề nghị Hội đồng Thi đua - Khen thưởng xem xét, quyết định./."),
		},
		Signatures: []document.Signature{
			{Office: "TM. CỤM THI ĐUA\nTRƯỞNG CỤM", Hint: "(Ký, ghi rõ họ tên)", Name: "Bạch Quốc An"},
		},
		Receivers: []string{"Như trên", "Vụ Thi đua - Khen thưởng", "Lưu: VT, …"},
	}
}

// SampleScores returns a wide table on a landscape page, with three signatures.
func SampleScores() paper.Document {
	t := document.Table{
		Columns: []document.Column{{Title: "STT", Width: 2, Align: document.Center}, {Title: "Đơn vị", Width: 12}},
	}
	for _, s := range []string{"Điểm chuẩn", "Tự chấm", "Thẩm định", "Thưởng", "Trừ", "Tổng", "Xếp hạng"} {
		t.Columns = append(t.Columns, document.Column{Title: s, Width: 4, Align: document.Right})
	}
	for i, u := range MemberNames {
		t.Rows = append(t.Rows, []string{
			fmt.Sprint(i + 1), u, "1.000", "982,5", "975", "10", "-2,5", "982,5", fmt.Sprint(i + 1),
		})
	}
	return paper.Document{
		File:      "bang-diem",
		Landscape: true,
		Heading:   "BẢNG ĐIỂM",
		Subject:   []string{"Thi đua năm 2020 của Cụm thi đua số 1"},
		Notice:    "(Kèm theo Tờ trình số 05/TTr-CTĐ1 ngày 05 tháng 01 năm 2021)",
		Letterhead: document.Letterhead{
			Agency: "CỤM THI ĐUA SỐ 1", Number: "Số: ……/BĐ-CTĐ1", PlaceDate: "Hà Nội, ngày 05 tháng 01 năm 2021",
		},
		Body: []document.Block{t},
		Signatures: []document.Signature{
			{Office: "NGƯỜI LẬP BẢNG"},
			{Office: "TỔ TRƯỞNG TỔ KIỂM PHIẾU", Hint: "(Ký, ghi rõ họ tên)"},
			{Office: "TRƯỞNG CỤM", Name: "Bạch Quốc An"},
		},
	}
}

// SampleBallots returns two printed pages of ballot papers, with rows tall
// enough for a mark and a stamp.
func SampleBallots() paper.Document {
	t := document.Table{
		Tall: 3,
		Columns: []document.Column{
			{Title: "Đơn vị", Width: 9}, {Title: "Đồng ý", Width: 3}, {Title: "Không đồng ý", Width: 3},
		},
	}
	for _, u := range MemberNames[:3] {
		t.Rows = append(t.Rows, []string{u, "", ""})
	}
	s := document.Sheet{
		Across: 2,
		Down:   2,
		Paper: []document.Block{
			document.Paragraph{Runs: []document.Run{{Text: "PHIẾU BẦU", Bold: true}}, Center: true}, t,
		},
	}
	return paper.Document{File: "phieu-bau", Unpaged: true, Body: []document.Block{s, s}}
}

// DecreeSamples returns the samples that NĐ 30/2020/NĐ-CP applies to. Ballot
// papers have their own measurements.
func DecreeSamples() []paper.Document {
	return []paper.Document{SampleMinutes(), SampleProposal(), SampleScores()}
}

// AllSamples returns the Documents that the golden and round-trip tests share.
func AllSamples() []paper.Document {
	return append(DecreeSamples(), SampleBallots(), clubMinutes(), boardLetter(), EnglishScores(), englishBallots(),
		FoundationMinutes(), SubjectGroupMinutes())
}

// FinishedMeeting returns the demo meeting after it has closed.
func FinishedMeeting() *meeting.Meeting { return Must(meeting.Fold(Must(demo.Finished()))) }

// DemoDocuments returns the documents of the finished demo meeting.
var DemoDocuments = sync.OnceValue(func() []paper.Document {
	m := FinishedMeeting()
	documents := []paper.Document{paper.Minutes(m)}
	for _, build := range []func(*meeting.Meeting) []paper.Document{
		paper.KindNamed("log").Build, paper.Counts, paper.Ballots, paper.Proposal, paper.KindNamed("list").Build,
		paper.KindNamed("pledge").Build, paper.KindNamed("signin").Build,
		paper.KindNamed("scores").Build, paper.KindNamed("programme").Build,
		paper.KindNamed("runsheet").Build, paper.KindNamed("tally").Build, paper.KindNamed("blank-count").Build,
	} {
		documents = append(documents, build(m)...)
	}
	return slices.Clip(documents)
})

// LongMinutes returns the sample minutes with their body repeated the given
// number of times.
func LongMinutes(times int) paper.Document {
	d := SampleMinutes()
	body := d.Body
	for range times - 1 {
		d.Body = append(d.Body, body...)
	}
	return d
}

// NoteDocument returns a document whose only paragraph is s.
func NoteDocument(s string) paper.Document {
	return paper.Document{File: "note", Unpaged: true, Body: []document.Block{document.Text(s)}}
}

// DocumentFilledWith returns a Document that has s in every text field. n
// varies its layout.
func DocumentFilledWith(s string, n int) paper.Document {
	d := paper.Document{
		Draft: n%2 == 0, Landscape: n%3 == 0, File: s, Heading: s, Subject: []string{s, s}, Notice: s,
		Letterhead: document.Letterhead{Superior: s, Agency: s, Number: s, PlaceDate: s},
		Body: []document.Block{
			document.Heading{Level: n, Text: s},
			document.Paragraph{
				Runs: []document.Run{
					{Text: s}, {Text: s, Bold: true}, {Text: s, Italic: true}, {Text: s, Bold: true, Italic: true},
				},
			},
			document.Dash(s), document.Dash(s), document.Text(s),
			document.Sheet{Across: 1 + n&1, Down: 1 + n>>1&1, Paper: []document.Block{
				document.Text(s),
				document.Table{Columns: []document.Column{{Title: s}}, Rows: [][]string{{s}}, Tall: float64(n)},
			}},
			document.Plate{Name: s, Below: s},
			document.Break{},
			document.Paragraph{Runs: []document.Run{{Text: s}}, Center: true},
			document.Table{
				Caption: s,
				Tall:    float64(n),
				Columns: []document.Column{{Title: s, Width: n}, {Title: s, Width: -n, Align: document.Align(n)}},
				Rows:    [][]string{{s, s}, {"", s}},
			},
		},
	}

	linked := []document.Run{{Text: s, Link: s}, {Text: s, Bold: true, Link: "https://example.org/" + s}}
	d.Annexes = []document.Annex{{Title: s, Body: []document.Block{
		document.Item{Runs: linked, Marker: s, Level: n},
		document.Paragraph{Runs: linked, Quote: true},
		document.Table{Columns: []document.Column{{Title: "hidden"}}, Rows: [][]string{{s}}, NoHeader: true},
		document.Item{Marker: "1.", Level: n + 1},
	}}}

	if n%4 == 1 {
		d.Lang = lang.English
	}
	for range min(max(n, 0), 9) {
		d.Signatures = append(d.Signatures, document.Signature{Office: s, Hint: s, Name: s})
		d.Receivers = append(d.Receivers, s)
	}
	return d
}

// LongDocument returns a document of prose, lists, headings and tables that
// LibreOffice prints on 300 pages.
func LongDocument() paper.Document {
	d := SampleMinutes()
	table := d.Body[5]
	d.Body = nil
	// Shuffle the words so that they do not compress unrealistically well.
	words := strings.Fields(layout.Text(SampleMinutes()))
	random := rand.New(rand.NewPCG(1, 2))
	prose := func(n int) string {
		text := make([]string, n)
		for i := range text {
			text[i] = words[random.IntN(len(words))]
		}
		return strings.Join(text, " ")
	}
	for i := range 138 {
		d.Body = append(d.Body, document.Heading{Level: 1, Text: fmt.Sprintf("%d. Phát biểu của đại biểu", i+1)})
		for range 6 {
			d.Body = append(d.Body,
				document.Paragraph{Runs: []document.Run{{Text: "Ý kiến: ", Bold: true}, {Text: prose(100)}}},
				document.Dash(prose(46)))
		}
		d.Body = append(d.Body, table)
	}
	return d
}
