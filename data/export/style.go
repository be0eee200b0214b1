package export

import (
	"cmp"
	"strconv"

	"thuky/meeting/paper"
)

// Style identifiers. Word shows users a style's name instead, and translates
// the names of built-in styles.
const (
	styleNormal            = "Normal"
	styleBody              = "BodyText"
	styleItem              = "ListParagraph"
	styleTitle             = "Title"
	styleSubject           = "Subtitle"
	styleCaption           = "Caption"
	styleQuote             = "Quote"
	styleAnnexTitle        = "AnnexTitle"
	styleLink              = "Hyperlink"
	styleCentred           = "Centred"
	styleNewPage           = "NewPage"
	styleHeader            = "Header"
	styleFooter            = "Footer"
	styleDraft             = "Draft"
	styleSuperior          = "Superior"
	styleAgency            = "Agency"
	styleNation            = "Nation"
	styleMotto             = "Motto"
	styleNumber            = "Number"
	stylePlaceDate         = "PlaceDate"
	styleRule              = "Rule"
	styleNotice            = "Notice"
	styleTableHead         = "TableHead"
	styleTableText         = "TableText"
	styleWideTableHead     = "WideTableHead"
	styleWideTableText     = "WideTableText"
	styleAfterTable        = "AfterTable"
	styleEnd               = "TextEnd"
	styleOffice            = "Office"
	stylePlainOffice       = "PlainOffice"
	styleMark              = "Mark"
	styleHint              = "SignatureHint"
	styleSigner            = "Signer"
	styleRecipientsHeading = "SentTo"
	styleRecipients        = "Receivers"
	styleFrame             = "Frame"
	styleGrid              = "TableGrid"
)

// signatureLineGap is the space, in points, between a signature line and the
// name below it.
const signatureLineGap = 2

// headingStyle returns the style identifier for h.
func headingStyle(h paper.Heading) string { return "Heading" + strconv.Itoa(headingLevel(h)) }

// A style is a paragraph style. Sizes and spacing are in points. A size of 0 is
// inherited from the base style.
type style struct {
	id, name      string
	base          string // parent style; empty means styleNormal
	next          string // style of the next paragraph typed; empty means this style
	size          int
	bold, italic  bool
	underlined    bool
	align         string // value of w:jc; empty means left
	before, after int
	lineHeight    int    // exact line height; 0 means single spacing
	indented      bool   // indent the first line
	hanging       bool   // indent all lines but the first by the width of a bullet
	keepNext      bool   // keep on the same page as the next paragraph
	outline       int    // outline level, from 1; 0 is body text
	border        string // "top", "bottom", "box" or empty
	rightIndent   int
	inset         int  // indent of all lines, on both sides
	tabs          bool // set tab stops at the centre and right of the text area
}

// style returns the style with the given identifier, including the properties
// that it inherits from its base styles.
func (t *typography) style(id string) style {
	for _, styles := range [][]style{t.builtInStyles, t.customStyles, t.extraStyles} {
		for _, s := range styles {
			if s.id != id {
				continue
			}
			if s.base != "" {
				base := t.style(s.base)
				s.size, s.align = cmp.Or(s.size, base.size), cmp.Or(s.align, base.align)
				s.before, s.after = cmp.Or(s.before, base.before), cmp.Or(s.after, base.after)
				s.bold, s.indented = s.bold || base.bold, s.indented || base.indented
			}
			s.size = cmp.Or(s.size, t.bodySize)
			return s
		}
	}
	return style{id: id, size: t.bodySize}
}

// alignment returns the horizontal alignment of s. Justified text counts as
// left-aligned.
func (s style) alignment() paper.Align {
	return map[string]paper.Align{"center": paper.Center, "right": paper.Right}[s.align]
}

// applyTo returns the run of text r, made bold or italic if the style s is.
func (s style) applyTo(r paper.Run) paper.Run {
	r.Bold, r.Italic = r.Bold || s.bold, r.Italic || s.italic
	return r
}

// fontMetrics returns the metrics for measuring text in style s.
func (s style) fontMetrics() fontMetrics {
	if s.bold {
		return timesBold
	}
	return timesRegular
}
