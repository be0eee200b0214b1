package export

import (
	"fmt"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// The page of NĐ 30/2020/NĐ-CP, Phụ lục I, in millimetres: A4, top and bottom 20–25, left 30–35, right 15–20.
const (
	marginTop    = 20.0
	marginBottom = 20.0
	marginLeft   = 30.0
	marginRight  = 20.0
	headerTop    = 10.0 // from the edge to the page number, inside the top margin
	firstLine    = 12.7 // first line of a paragraph: 10 or 12.7
)

// The sizes of NĐ 30/2020/NĐ-CP, Phụ lục I, in points; its range stands behind each.
const (
	sizeBody      = 14 // 13–14, as are headings, the name of the paper and its subject
	sizeNation    = 12 // 12–13
	sizeMotto     = 13 // 13–14
	sizeAgency    = 12 // 12–13, as is the superior agency
	sizeNumber    = 13 // 13
	sizePlaceDate = 13 // 13–14
	sizePage      = 13 // 13–14
	sizeOffice    = 14 // 13–14, as is the signatory's name
	sizeHint      = 13
	sizeNotice    = 13
	sizeTo        = 12 // "Nơi nhận:" 12
	sizeReceivers = 11 // 11
	sizeTable     = 13
	sizeWideTable = 12 // of a table with many columns
)

// signatureRoom is the height in points kept free for a signature and a stamp above the signatory's name.
const signatureRoom = 64

// ruleShare is the length of the rule under the agency and the subject, of the line above it: a third to a half.
// The rule under the motto is as long as the motto.
const ruleShare = 0.4

// The name of the state and its motto, as NĐ 30/2020/NĐ-CP prescribes them.
const (
	nation = "CỘNG HÒA XÃ HỘI CHỦ NGHĨA VIỆT NAM"
	motto  = "Độc lập - Tự do - Hạnh phúc"
)

// vietnamese is the look that NĐ 30/2020/NĐ-CP, Phụ lục I, prescribes. Its layout has the letterhead on the left of the
// name of the state, a rule below either and below the subject; a single signatory on the right, beside the receivers; and
// these as a list with its marks.
var vietnamese = typography{
	language: "vi-VN",
	size:     a4,
	margins:  margins{marginTop, marginRight, marginBottom, marginLeft},
	running:  styleHeader,
	edge:     headerTop,
	decree:   true,
	dash:     "- ",
	decimal:  ",",
	list:     ";",
	draft:    paper.DraftMark[lang.Vietnamese],
	sentTo:   "Nơi nhận:",
	table:    "Bảng",
	frame:    "Khung",
	css: fmt.Sprintf(`.ruled::after, .agency::after, .motto::after { content: ""; display: block; width: 40%%; margin: 4pt auto 0; border-top: .75pt solid; }
.ruled { width: fit-content; max-width: 100%%; margin: 0 auto 12pt; }
.motto::after { width: 100%%; }
.motto, .agency { width: fit-content; }
.draft { width: fit-content; border: .75pt solid; padding: 2pt 6pt; font-weight: bold; }
article > p.draft { text-indent: 0; margin-bottom: 12pt; }
.letterhead { display: grid; grid-template-columns: 3fr 4fr; row-gap: 6pt; margin-bottom: 6pt; text-align: center; }
.letterhead p { margin: 0 auto; text-wrap: balance; }
.superior, .agency { font-size: %dpt; }
.agency { font-weight: bold; }
.nation { font-size: %dpt; font-weight: bold; white-space: nowrap; }
.motto { font-size: %dpt; font-weight: bold; }
.number { font-size: %dpt; }
.place { font-size: %dpt; font-style: italic; }
`, sizeAgency, sizeNation, sizeMotto, sizeNumber, sizePlaceDate),
	body: sizeBody,
	builtIn: []style{
		{id: styleBody, name: "Body Text", align: "both", after: gapParagraph, indented: true},
		{id: styleItem, name: "List Paragraph", base: styleBody},
		{
			id:       "Heading1",
			name:     "heading 1",
			next:     styleBody,
			bold:     true,
			before:   6,
			after:    gapParagraph,
			indented: true,
			keepNext: true,
			outline:  1,
			align:    "both",
		},
		{
			id:       "Heading2",
			name:     "heading 2",
			next:     styleBody,
			bold:     true,
			after:    gapParagraph,
			indented: true,
			keepNext: true,
			outline:  2,
			align:    "both",
		},
		{
			id:       "Heading3",
			name:     "heading 3",
			next:     styleBody,
			bold:     true,
			italic:   true,
			after:    gapParagraph,
			indented: true,
			keepNext: true,
			outline:  3,
			align:    "both",
		},
		{id: styleTitle, name: "Title", next: styleSubject, bold: true, align: "center", before: 18, keepNext: true},
		{id: styleSubject, name: "Subtitle", next: styleBody, bold: true, align: "center", keepNext: true},
		{
			id:       styleCaption,
			name:     "caption",
			next:     styleBody,
			bold:     true,
			align:    "center",
			before:   6,
			after:    4,
			keepNext: true,
		},
		{id: styleHeader, name: "header", size: sizePage, tabs: true},
	},
	// The parts that the decree names.
	own: []style{
		{id: styleDraft, name: "Dự thảo", bold: true, after: 12, keepNext: true, border: "box"},
		{id: styleSuperior, name: "Cơ quan chủ quản", size: sizeAgency, align: "center"},
		{id: styleAgency, name: "Cơ quan ban hành", size: sizeAgency, bold: true, align: "center"},
		{id: styleNation, name: "Quốc hiệu", size: sizeNation, bold: true, align: "center"},
		{id: styleMotto, name: "Tiêu ngữ", size: sizeMotto, bold: true, align: "center"},
		{id: styleNumber, name: "Số ký hiệu", size: sizeNumber, align: "center", before: 6},
		{
			id:     stylePlaceDate,
			name:   "Địa danh và thời gian",
			size:   sizePlaceDate,
			italic: true,
			align:  "center",
			before: 6,
		},
		{id: styleRule, name: "Đường kẻ", size: 2, exact: 4, border: "bottom"},
		{
			id:     styleNotice,
			name:   "Ghi chú đầu văn bản",
			next:   styleBody,
			size:   sizeNotice,
			italic: true,
			align:  "center",
			after:  12,
		},
		{id: styleTableText, name: "Nội dung bảng", size: sizeTable},
		{id: styleTableHead, name: "Đầu bảng", base: styleTableText, bold: true, align: "center", keepNext: true},
		{id: styleWideTableText, name: "Nội dung bảng rộng", base: styleTableText, size: sizeWideTable},
		{id: styleWideTableHead, name: "Đầu bảng rộng", base: styleTableHead, size: sizeWideTable},
		{id: styleAfterTable, name: "Sau bảng", size: 2, exact: gapParagraph},
		{id: styleEnd, name: "Hết văn bản", size: 2, exact: 1},
		{id: styleCentred, name: "Đoạn căn giữa", next: styleBody, align: "center", after: gapParagraph},
		// As low as can be: it stands at the top of a page that is to look like the one before.
		{id: styleNewPage, name: "Sang trang", size: 2, exact: 1},
		{
			id:       styleOffice,
			name:     "Chức vụ người ký",
			size:     sizeOffice,
			bold:     true,
			align:    "center",
			before:   6,
			keepNext: true,
		},
		{id: styleHint, name: "Cách ký", size: sizeHint, italic: true, align: "center", keepNext: true},
		{
			id:     styleSigner,
			name:   "Họ tên người ký",
			size:   sizeOffice,
			bold:   true,
			align:  "center",
			before: signatureRoom,
		},
		{
			id:       styleSentTo,
			name:     "Nơi nhận",
			next:     styleReceivers,
			size:     sizeTo,
			bold:     true,
			italic:   true,
			before:   6,
			keepNext: true,
		},
		{id: styleReceivers, name: "Danh sách nơi nhận", size: sizeReceivers},
	},
}
