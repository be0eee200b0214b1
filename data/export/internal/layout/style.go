package layout

import (
	"cmp"
	"strconv"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
)

// Style identifiers. Word shows users a style's name instead, and translates
// the names of built-in styles.
const (
	StyleNormal            = "Normal"
	StyleBody              = "BodyText"
	StyleItem              = "ListParagraph"
	StyleTitle             = "Title"
	StyleSubject           = "Subtitle"
	StyleCaption           = "Caption"
	StyleQuote             = "Quote"
	StyleAnnexTitle        = "AnnexTitle"
	StyleLink              = "Hyperlink"
	StyleCentred           = "Centred"
	StyleNewPage           = "NewPage"
	StyleHeader            = "Header"
	StyleFooter            = "Footer"
	StyleDraft             = "Draft"
	StyleSuperior          = "Superior"
	StyleAgency            = "Agency"
	StyleNation            = "Nation"
	StyleMotto             = "Motto"
	StyleNumber            = "Number"
	StylePlaceDate         = "PlaceDate"
	StyleRule              = "Rule"
	StyleNotice            = "Notice"
	StyleTableHead         = "TableHead"
	StyleTableText         = "TableText"
	StyleWideTableHead     = "WideTableHead"
	StyleWideTableText     = "WideTableText"
	StyleAfterTable        = "AfterTable"
	StyleEnd               = "TextEnd"
	StyleOffice            = "Office"
	StylePlainOffice       = "PlainOffice"
	StyleMark              = "Mark"
	StyleHint              = "SignatureHint"
	StyleSigner            = "Signer"
	StyleRecipientsHeading = "SentTo"
	StyleRecipients        = "Receivers"
	StyleFrame             = "Frame"
	StyleGrid              = "TableGrid"
)

// SignatureLineGap is the space, in points, between a signature line and the
// name below it.
const SignatureLineGap = 2

// HeadingStyle returns the style identifier for h.
func HeadingStyle(h paper.Heading) string { return "Heading" + strconv.Itoa(HeadingLevel(h)) }

// A Style is a paragraph style. Sizes and spacing are in points. A size of 0 is
// inherited from the base style.
type Style struct {
	ID, Name      string
	Base          string // parent style; empty means StyleNormal
	Next          string // style of the next paragraph typed; empty means this style
	Size          int
	Bold, Italic  bool
	Underlined    bool
	Align         string // value of w:jc; empty means left
	Before, After int
	LineHeight    int    // exact line height; 0 means single spacing
	Indented      bool   // indent the first line
	Hanging       bool   // indent all lines but the first by the width of a bullet
	KeepNext      bool   // keep on the same page as the next paragraph
	Outline       int    // outline level, from 1; 0 is body text
	Border        string // "top", "bottom", "box" or empty
	RightIndent   int
	Inset         int  // indent of all lines, on both sides
	Tabs          bool // set tab stops at the centre and right of the text area
}

// Style returns the style with the given identifier, including the properties
// that it inherits from its base styles.
func (t *Typography) Style(id string) Style {
	for _, styles := range [][]Style{t.BuiltInStyles, t.CustomStyles, t.ExtraStyles} {
		for _, s := range styles {
			if s.ID != id {
				continue
			}
			if s.Base != "" {
				base := t.Style(s.Base)
				s.Size, s.Align = cmp.Or(s.Size, base.Size), cmp.Or(s.Align, base.Align)
				s.Before, s.After = cmp.Or(s.Before, base.Before), cmp.Or(s.After, base.After)
				s.Bold, s.Indented = s.Bold || base.Bold, s.Indented || base.Indented
			}
			s.Size = cmp.Or(s.Size, t.BodySize)
			return s
		}
	}
	return Style{ID: id, Size: t.BodySize}
}

// Alignment returns the horizontal alignment of s. Justified text counts as
// left-aligned.
func (s Style) Alignment() paper.Align {
	return map[string]paper.Align{"center": paper.Center, "right": paper.Right}[s.Align]
}

// ApplyTo returns the run of text r, made bold or italic if the style s is.
func (s Style) ApplyTo(r paper.Run) paper.Run {
	r.Bold, r.Italic = r.Bold || s.Bold, r.Italic || s.Italic
	return r
}

// FontMetrics returns the metrics for measuring text in style s.
func (s Style) FontMetrics() typeface.Metrics {
	if s.Bold {
		return typeface.TimesBold
	}
	return typeface.TimesRegular
}
