package export

import (
	"thuky/meeting/lang"
	"thuky/meeting/paper"
)

// british is the usual layout of minutes in Britain and many other countries:
// the organisation's name above the title, left-aligned text, and the page
// number in the footer.
var british = typography{
	language:           "en-GB",
	paperSize:          a4,
	margins:            margins{25, 25, 25, 25},
	headerFooterStyle:  styleFooter,
	headerFooterOffset: 12.5,
	bullet:             "•\u2002",
	evenBullet:         "–\u2002",
	decimalSeparator:   ".",
	listSeparator:      ",",
	draftMark:          paper.DraftMark[lang.English],
	recipientsHeading:  "Copies to:",
	tableLabel:         "Table",
	frameStyleName:     "Frame",
	signatureAlign:     "bottom",
	css: `article h1 { margin: 14pt 0 3pt; font-size: 16pt; text-wrap: balance; }
article .level1 { margin: 14pt 0 4pt; font-size: 13pt; }
article .level2 { margin: 10pt 0 3pt; }
article .level3 { margin: 6pt 0 3pt; }
article li { margin-bottom: 4pt; padding-left: 10.2pt; text-indent: -10.2pt; }
article .subject { font-weight: normal; }
article .ruled { margin-bottom: 18pt; }
article .draft { width: fit-content; margin-bottom: 12pt; border: .75pt solid; padding: 2pt 6pt; font-weight: bold; }
article .letterhead { text-align: center; text-wrap: balance; }
article .letterhead p { margin: 0; }
article .superior { font-size: 11pt; }
article .letterhead .agency { margin-bottom: 6pt; font-weight: bold; }
article caption { padding-top: 8pt; font-size: 11pt; text-align: left; }
article th { text-align: left; }
article th.centre { text-align: center; }
article th.right { text-align: right; }
article .signatures { align-items: end; }
article .signatures .signature { margin: 6pt 24pt 0 0; text-align: left; }
article .signature .signer { border-top: .75pt solid; padding-top: 2pt; font-weight: normal; }
article .receivers .to { margin-top: 14pt; font-style: normal; }
`,
	bodySize: 12,
	builtInStyles: []style{
		{id: styleBody, name: "Body Text", after: paragraphGap},
		{id: styleItem, name: "List Paragraph", base: styleBody, after: 4, hanging: true},
		{
			id:       "Heading1",
			name:     "heading 1",
			next:     styleBody,
			size:     13,
			bold:     true,
			before:   14,
			after:    4,
			keepNext: true,
			outline:  1,
		},
		{
			id:       "Heading2",
			name:     "heading 2",
			next:     styleBody,
			bold:     true,
			before:   10,
			after:    3,
			keepNext: true,
			outline:  2,
		},
		{
			id:       "Heading3",
			name:     "heading 3",
			next:     styleBody,
			bold:     true,
			italic:   true,
			before:   6,
			after:    3,
			keepNext: true,
			outline:  3,
		},
		{
			id:       styleTitle,
			name:     "Title",
			next:     styleSubject,
			size:     16,
			bold:     true,
			align:    "center",
			before:   14,
			after:    3,
			keepNext: true,
		},
		{id: styleSubject, name: "Subtitle", next: styleBody, align: "center", keepNext: true},
		{id: styleCaption, name: "caption", next: styleBody, size: 11, bold: true, before: 8, after: 4, keepNext: true},
		{id: styleFooter, name: "footer", size: 10, tabs: true},
	},
	customStyles: []style{
		{id: styleDraft, name: "Draft", bold: true, after: 12, keepNext: true, border: "box"},
		{id: styleSuperior, name: "Parent organisation", size: 11, align: "center", keepNext: true},
		{id: styleAgency, name: "Body", bold: true, align: "center", after: 6, keepNext: true},
		{id: styleNumber, name: "Number", align: "center", keepNext: true},
		{id: stylePlaceDate, name: "Place and date", align: "center", keepNext: true},
		{id: styleNotice, name: "Remark", next: styleBody, size: 11, italic: true, align: "center", after: 12},
		{id: styleTableText, name: "Table text", size: 11},
		{id: styleTableHead, name: "Table head", base: styleTableText, bold: true, keepNext: true},
		{id: styleWideTableText, name: "Wide table text", base: styleTableText, size: 10},
		{id: styleWideTableHead, name: "Wide table head", base: styleTableHead, size: 10},
		{id: styleAfterTable, name: "After a table", size: 2, lineHeight: paragraphGap},
		{id: styleEnd, name: "End of text", size: 2, lineHeight: 1},
		{id: styleCentred, name: "Centred text", next: styleBody, align: "center", after: paragraphGap},
		{id: styleNewPage, name: "New page", size: 2, lineHeight: 1},
		{id: styleOffice, name: "Office", bold: true, before: 9, keepNext: true},
		{id: styleHint, name: "How to sign", size: 10, italic: true, keepNext: true},
		{id: styleSigner, name: "Signatory", before: 40, border: "top", rightIndent: 24},
		{
			id:       styleRecipientsHeading,
			name:     "Copies to",
			next:     styleRecipients,
			size:     11,
			bold:     true,
			before:   14,
			keepNext: true,
		},
		{id: styleRecipients, name: "Recipients", size: 11},
	},
	extraStyles: []style{
		{
			id: "Heading4", name: "heading 4", next: styleBody, italic: true,
			before: 6, after: 3, keepNext: true, outline: 4,
		},
		{
			id: "Heading5", name: "heading 5", next: styleBody, size: 11, italic: true,
			before: 6, after: 3, keepNext: true, outline: 5,
		},
		{id: styleQuote, name: "Quote", next: styleBody, after: paragraphGap, inset: 36},
		{
			id: styleAnnexTitle, name: "Annex title", next: styleBody, size: 14, bold: true, align: "center",
			after: 12, keepNext: true, outline: 1,
		},
	},
}

// american is the british typography on Letter paper, tagged as US English.
var american = func() typography {
	t := british
	t.language, t.paperSize = "en-US", letter
	return t
}()
