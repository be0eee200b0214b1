package export

import (
	"fmt"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// Page measurements in millimetres. Decree 30 (NĐ 30/2020/NĐ-CP, Phụ lục I)
// requires A4, with margins of 20–25 at the top and bottom, 30–35 on the left
// and 15–20 on the right.
const (
	marginTop       = 20.0
	marginBottom    = 20.0
	marginLeft      = 30.0
	marginRight     = 20.0
	headerTop       = 10.0 // from the top edge to the page number
	firstLineIndent = 12.7 // the decree allows 10 or 12.7
)

// Font sizes in points. The comments give the ranges that Decree 30 (NĐ
// 30/2020/NĐ-CP, Phụ lục I) allows.
const (
	sizeBody              = 14 // 13–14; also for headings, the title and the subject
	sizeNation            = 12 // 12–13
	sizeMotto             = 13 // 13–14
	sizeAgency            = 12 // 12–13; also for the parent agency
	sizeNumber            = 13 // 13
	sizePlaceDate         = 13 // 13–14
	sizePageNumber        = 13 // 13–14
	sizeOffice            = 14 // 13–14; also for the signer's name
	sizeHint              = 13
	sizeNotice            = 13
	sizeRecipientsHeading = 12 // 12; for "Nơi nhận:"
	sizeRecipients        = 11 // 11
	sizeTable             = 13
	sizeWideTable         = 12 // for a table with many columns
)

// signatureHeight is the space, in points, left for a signature and a stamp
// above the signer's name.
const signatureHeight = 64

// ruleFraction is the length of the rules under the agency and the subject, as
// a fraction of the text above them. Decree 30 requires a third to a half. The
// rule under the motto is as long as the motto.
const ruleFraction = 0.4

// vietnamese is the layout that Decree 30 (NĐ 30/2020/NĐ-CP, Phụ lục I)
// prescribes. The issuing agency appears to the left of the nation's name. Both
// are underlined by a rule, as is the subject. A single signature goes on the
// right, beside the recipients, which form a punctuated list.
var vietnamese = typography{
	language:           "vi-VN",
	paperSize:          a4,
	margins:            margins{marginTop, marginRight, marginBottom, marginLeft},
	headerFooterStyle:  styleHeader,
	headerFooterOffset: headerTop,
	followsDecree30:    true,
	bullet:             "- ",
	decimalSeparator:   ",",
	listSeparator:      ";",
	draftMark:          paper.DraftMark[lang.Vietnamese],
	recipientsHeading:  "Nơi nhận:",
	tableLabel:         "Bảng",
	frameStyleName:     "Khung",
	css: fmt.Sprintf(`.ruled::after, .agency::after, .motto::after { content: ""; display: block; `+
		`width: 40%%; margin: 4pt auto 0; border-top: .75pt solid; }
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
	bodySize: sizeBody,
	builtInStyles: []style{
		{id: styleBody, name: "Body Text", align: "both", after: paragraphGap, indented: true},
		{id: styleItem, name: "List Paragraph", base: styleBody},
		{
			id:       "Heading1",
			name:     "heading 1",
			next:     styleBody,
			bold:     true,
			before:   6,
			after:    paragraphGap,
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
			after:    paragraphGap,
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
			after:    paragraphGap,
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
		{id: styleHeader, name: "header", size: sizePageNumber, tabs: true},
	},
	// These styles are named after the decree's terms for the parts of a
	// document.
	customStyles: []style{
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
		{id: styleRule, name: "Đường kẻ", size: 2, lineHeight: 4, border: "bottom"},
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
		{id: styleAfterTable, name: "Sau bảng", size: 2, lineHeight: paragraphGap},
		{id: styleEnd, name: "Hết văn bản", size: 2, lineHeight: 1},
		{id: styleCentred, name: "Đoạn căn giữa", next: styleBody, align: "center", after: paragraphGap},
		// This style is as short as possible, so that the new page starts at
		// the same height as the one before.
		{id: styleNewPage, name: "Sang trang", size: 2, lineHeight: 1},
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
			before: signatureHeight,
		},
		{
			id:       styleRecipientsHeading,
			name:     "Nơi nhận",
			next:     styleRecipients,
			size:     sizeRecipientsHeading,
			bold:     true,
			italic:   true,
			before:   6,
			keepNext: true,
		},
		{id: styleRecipients, name: "Danh sách nơi nhận", size: sizeRecipients},
	},
	extraStyles: []style{
		{
			id: "Heading4", name: "heading 4", next: styleBody, italic: true, align: "both",
			after: paragraphGap, indented: true, keepNext: true, outline: 4,
		},
		{
			id: "Heading5", name: "heading 5", next: styleBody, size: sizeBody - 1, italic: true, align: "both",
			after: paragraphGap, indented: true, keepNext: true, outline: 5,
		},
		{id: styleQuote, name: "Quote", next: styleBody, align: "both", after: paragraphGap, inset: 54},
		{
			id: styleAnnexTitle, name: "Tên phụ lục", next: styleBody, bold: true, align: "center",
			after: 12, keepNext: true, outline: 1,
		},
	},
}
