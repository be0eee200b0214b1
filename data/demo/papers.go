package demo

import (
	"thuky/meeting"
	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
)

// A Paper is a sample of a file that somebody sends to the secretary.
type Paper struct {
	Folder   string // empty unless it is one of several that belong together
	Name     string // without an extension
	Document document.Document
}

var (
	sampleNotice = lang.Text{"Tài liệu mẫu, nội dung là giả định.", "A sample. Its content is made up."}
	reportTitle  = lang.Text{"Báo cáo thành tích", "Report of achievements"}
)

// Papers returns the files to attach to m, the meeting of r: the club's accounts, or else the slides of
// the conference's report, and a report from every member but the last.
func (r Record) Papers(m *meeting.Meeting) []Paper {
	l := m.Info.Locale.Lang()
	newPaper := func(folder, name, heading, subject string, body ...document.Block) Paper {
		return Paper{folder, name, document.Document{
			Heading: heading, Subject: []string{subject}, Notice: sampleNotice[l], Body: body, Lang: l,
		}}
	}

	if r == Club {
		return []Paper{newPaper("", "Treasurer's report", "Treasurer's report", m.Info.Organisation, document.Table{
			Columns: []document.Column{{Title: "Account"}, {Title: "Amount", Align: document.Right}},
			Rows: [][]string{
				{"Subscriptions", "1,240"}, {"Plant sale", "615"}, {"Hall hire", "-480"}, {"Surplus", "1,375"},
			},
		})}
	}

	title := lang.Text{"Trình chiếu báo cáo tổng kết", "Slides of the year's report"}[l]
	slides := newPaper("", title, m.Info.Title, m.Info.Organisation, slideBlocks(l)...)
	slides.Document.Landscape = true

	papers := []Paper{slides}
	folder := lang.Text{"Báo cáo của các đơn vị", "Members' reports"}[l]
	text := lang.Text{"Đơn vị đã hoàn thành các nhiệm vụ trong năm.", "The department completed its work for the year."}
	for _, u := range m.Units[:len(m.Units)-1] {
		papers = append(papers,
			newPaper(folder, reportTitle[l]+" - "+u.Name, reportTitle[l], u.Name, document.Text(text[l])))
	}
	return papers
}

// slideBlocks returns what follows the title of the sample slides: a table, and two further pages.
func slideBlocks(l lang.Lang) []document.Block {
	var columns []document.Column
	for _, title := range []lang.Text{{"Quý", "Quarter"}, {"Sáng kiến", "New ideas"}, {"Hoạt động", "Joint events"}} {
		columns = append(columns, document.Column{Title: title[l], Align: document.Center})
	}
	rows := [][]string{{"1", "14", "2"}, {"2", "19", "1"}, {"3", "23", "3"}, {"4", "31", "2"}}

	blocks := []document.Block{document.Table{Columns: columns, Rows: rows}}
	for _, page := range [][]lang.Text{
		{
			{"Kết quả trong năm", "This year's results"},
			{"Các đơn vị đều đăng ký thi đua từ đầu năm.", "Every member registered at the start of the year."},
			{"Nhiều sáng kiến đã được áp dụng.", "Many new ideas were put to use."},
		},
		{
			{"Phương hướng năm tới", "Plans for next year"},
			{"Tổ chức một hoạt động chung mỗi quý.", "Hold one joint event each quarter."},
			{"Biểu dương kịp thời các điển hình.", "Praise good work promptly."},
		},
	} {
		blocks = append(blocks, document.Break{}, document.Heading{Level: 1, Text: page[0][l]})
		for _, point := range page[1:] {
			blocks = append(blocks, document.Dash(point[l]))
		}
	}
	return blocks
}
