package layout

import (
	"fmt"
	"slices"

	"thuky/meeting/lang"
	"thuky/meeting/paper"
	"thuky/meeting/slice"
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
	FirstLineIndent = 12.7 // the decree allows 10 or 12.7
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
var vietnamese = Typography{
	Language:           "vi-VN",
	PaperSize:          a4,
	Margins:            Margins{marginTop, marginRight, marginBottom, marginLeft},
	HeaderFooterStyle:  StyleHeader,
	HeaderFooterOffset: headerTop,
	FollowsDecree30:    true,
	Bullet:             "- ",
	DecimalSeparator:   ",",
	ListSeparator:      ";",
	DraftMark:          paper.DraftMark[lang.Vietnamese],
	recipientsHeading:  "Nơi nhận:",
	TableLabel:         "Bảng",
	FrameStyleName:     "Khung",
	CSS: fmt.Sprintf(`.ruled::after, .agency::after, .motto::after { content: ""; display: block; `+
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
	BodySize: sizeBody,
	BuiltInStyles: []Style{
		{ID: StyleBody, Name: "Body Text", Align: "both", After: ParagraphGap, Indented: true},
		{ID: StyleItem, Name: "List Paragraph", Base: StyleBody},
		{
			ID:       "Heading1",
			Name:     "heading 1",
			Next:     StyleBody,
			Bold:     true,
			Before:   6,
			After:    ParagraphGap,
			Indented: true,
			KeepNext: true,
			Outline:  1,
			Align:    "both",
		},
		{
			ID:       "Heading2",
			Name:     "heading 2",
			Next:     StyleBody,
			Bold:     true,
			After:    ParagraphGap,
			Indented: true,
			KeepNext: true,
			Outline:  2,
			Align:    "both",
		},
		{
			ID:       "Heading3",
			Name:     "heading 3",
			Next:     StyleBody,
			Bold:     true,
			Italic:   true,
			After:    ParagraphGap,
			Indented: true,
			KeepNext: true,
			Outline:  3,
			Align:    "both",
		},
		{ID: StyleTitle, Name: "Title", Next: StyleSubject, Bold: true, Align: "center", Before: 18, KeepNext: true},
		{ID: StyleSubject, Name: "Subtitle", Next: StyleBody, Bold: true, Align: "center", KeepNext: true},
		{
			ID:       StyleCaption,
			Name:     "caption",
			Next:     StyleBody,
			Bold:     true,
			Align:    "center",
			Before:   6,
			After:    4,
			KeepNext: true,
		},
		{ID: StyleHeader, Name: "header", Size: sizePageNumber, Tabs: true},
	},
	// These styles are named after the decree's terms for the parts of a
	// document.
	CustomStyles: []Style{
		{ID: StyleDraft, Name: "Dự thảo", Bold: true, After: 12, KeepNext: true, Border: "box"},
		{ID: StyleSuperior, Name: "Cơ quan chủ quản", Size: sizeAgency, Align: "center"},
		{ID: StyleAgency, Name: "Cơ quan ban hành", Size: sizeAgency, Bold: true, Align: "center"},
		{ID: StyleNation, Name: "Quốc hiệu", Size: sizeNation, Bold: true, Align: "center"},
		{ID: StyleMotto, Name: "Tiêu ngữ", Size: sizeMotto, Bold: true, Align: "center"},
		{ID: StyleNumber, Name: "Số ký hiệu", Size: sizeNumber, Align: "center", Before: 6},
		{
			ID:     StylePlaceDate,
			Name:   "Địa danh và thời gian",
			Size:   sizePlaceDate,
			Italic: true,
			Align:  "center",
			Before: 6,
		},
		{ID: StyleRule, Name: "Đường kẻ", Size: 2, LineHeight: 4, Border: "bottom"},
		{
			ID:     StyleNotice,
			Name:   "Ghi chú đầu văn bản",
			Next:   StyleBody,
			Size:   sizeNotice,
			Italic: true,
			Align:  "center",
			After:  12,
		},
		{ID: StyleTableText, Name: "Nội dung bảng", Size: sizeTable},
		{ID: StyleTableHead, Name: "Đầu bảng", Base: StyleTableText, Bold: true, Align: "center", KeepNext: true},
		{ID: StyleWideTableText, Name: "Nội dung bảng rộng", Base: StyleTableText, Size: sizeWideTable},
		{ID: styleWideTableHead, Name: "Đầu bảng rộng", Base: StyleTableHead, Size: sizeWideTable},
		{ID: StyleAfterTable, Name: "Sau bảng", Size: 2, LineHeight: ParagraphGap},
		{ID: StyleEnd, Name: "Hết văn bản", Size: 2, LineHeight: 1},
		{ID: StyleCentred, Name: "Đoạn căn giữa", Next: StyleBody, Align: "center", After: ParagraphGap},
		// This style is as short as possible, so that the new page starts at
		// the same height as the one before.
		{ID: StyleNewPage, Name: "Sang trang", Size: 2, LineHeight: 1},
		{
			ID:       StyleOffice,
			Name:     "Chức vụ người ký",
			Size:     sizeOffice,
			Bold:     true,
			Align:    "center",
			Before:   6,
			KeepNext: true,
		},
		{ID: StyleHint, Name: "Cách ký", Size: sizeHint, Italic: true, Align: "center", KeepNext: true},
		{
			ID:     StyleSigner,
			Name:   "Họ tên người ký",
			Size:   sizeOffice,
			Bold:   true,
			Align:  "center",
			Before: signatureHeight,
		},
		{
			ID:       StyleRecipientsHeading,
			Name:     "Nơi nhận",
			Next:     StyleRecipients,
			Size:     sizeRecipientsHeading,
			Bold:     true,
			Italic:   true,
			Before:   6,
			KeepNext: true,
		},
		{ID: StyleRecipients, Name: "Danh sách nơi nhận", Size: sizeRecipients},
	},
	ExtraStyles: []Style{
		{
			ID: "Heading4", Name: "heading 4", Next: StyleBody, Italic: true, Align: "both",
			After: ParagraphGap, Indented: true, KeepNext: true, Outline: 4,
		},
		{
			ID: "Heading5", Name: "heading 5", Next: StyleBody, Size: sizeBody - 1, Italic: true, Align: "both",
			After: ParagraphGap, Indented: true, KeepNext: true, Outline: 5,
		},
		{ID: StyleQuote, Name: "Quote", Next: StyleBody, Align: "both", After: ParagraphGap, Inset: 54},
		{
			ID: StyleAnnexTitle, Name: "Tên phụ lục", Next: StyleBody, Bold: true, Align: "center",
			After: 12, KeepNext: true, Outline: 1,
		},
	},
}

// Font sizes in points that differ in the Party's documents (Hướng dẫn
// 05-HD/VPTW).
const (
	sizePartyName      = 15
	sizePartyPlaceDate = 14
)

// The marks that the Party's documents have in place of rules.
const (
	partyAgencyMark  = "*"
	partySubjectMark = "-----"
)

// party is the layout of the Party's documents. The Party's name replaces that
// of the state and its motto. The signer's office is not bold, and the heading
// of the recipients is underlined.
var party = communistPartyTypography(vietnamese)

// communistPartyTypography returns t with the paragraph styles that documents of the
// Communist Party of Vietnam use.
func communistPartyTypography(t Typography) Typography {
	t.isParty = true
	t.CustomStyles = slices.Concat(slice.Map(t.CustomStyles, communistPartyStyle), []Style{
		{ID: StyleMark, Name: "Dấu phân cách", Align: "center", KeepNext: true},
		{
			ID: StylePlainOffice, Name: "Chức vụ người ký (Đảng)", Size: sizeOffice, Align: "center", Before: 6,
			KeepNext: true,
		},
	})
	t.CSS += fmt.Sprintf(`.ruled::after, .agency::after { content: none; }
.ruled { margin-bottom: 0; }
.nation { width: fit-content; border-bottom: .75pt solid; font-size: %dpt; }
.place { font-size: %dpt; }
article p.mark, article p.plain-office { margin: 0; text-indent: 0; text-align: center; }
article > p.mark { margin-bottom: 12pt; }
article p.to { font-weight: normal; font-style: normal; text-decoration: underline; }
`, sizePartyName, sizePartyPlaceDate)
	return t
}

// communistPartyStyle returns the paragraph style s as documents of the Communist Party
// of Vietnam use it.
func communistPartyStyle(s Style) Style {
	switch s.ID {
	case StyleNation:
		s.Name, s.Size = "Tiêu đề", sizePartyName
	case StylePlaceDate:
		s.Size = sizePartyPlaceDate
	case StyleRecipientsHeading:
		s.Bold, s.Italic, s.Underlined = false, false, true
	}
	return s
}
