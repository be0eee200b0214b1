package layout

import (
	"strings"

	"thuky/data/export/internal/typeface"
	"thuky/meeting/paper"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
	"thuky/meeting/slice"
)

// RecipientsBesideSignature reports whether the recipients of d appear to the
// left of a single signature, as in most Vietnamese documents (NĐ
// 30/2020/NĐ-CP, Phụ lục III). They go below the signatures in English, or if
// there are several signatures, as in minutes (Mẫu 1.9).
func RecipientsBesideSignature(d paper.Document) bool {
	return TypographyOf(d).FollowsDecree30 && len(d.Signatures) == 1 && len(d.Receivers) > 0
}

// RecipientsBelowSignatures reports whether d has recipients that are listed
// below the signatures.
func RecipientsBelowSignatures(d paper.Document) bool {
	return len(d.Receivers) > 0 && !RecipientsBesideSignature(d)
}

// ArrangeSignatureCells arranges the signature blocks of d into rows of cells.
// P is the renderer's type for a cell. The recipients are included only if they
// go beside a single signature. Otherwise a lone signature shares its row with
// an empty cell, and goes on the right in Vietnamese or on the left in English.
// The last signature of a grid is centred.
func ArrangeSignatureCells[P any](
	d paper.Document, signatureCell func(document.Signature) P, recipients, empty P,
) [][]P {
	if RecipientsBesideSignature(d) {
		return [][]P{{recipients, signatureCell(d.Signatures[0])}}
	}
	return slice.Map(prose.SignatureRows(d.Signatures), func(row []document.Signature) []P {
		cells := slice.Map(row, signatureCell)
		switch {
		case len(cells) > 1:
			return cells
		case row[0].InGrid:
			return []P{empty, cells[0], empty}
		case TypographyOf(d).FollowsDecree30:
			return []P{empty, cells[0]}
		}
		return []P{cells[0], empty}
	})
}

// signatureRowsKeptTogether is the most rows of signatures that all share a page
// with the end of the text.
const signatureRowsKeptTogether = 3

// KeepsSignatureRowWithNext reports whether the row of signatures with the given index stays
// on the page of the next. Many rows, as when all members sign, run on from page to page,
// but the last is never alone.
func KeepsSignatureRowWithNext(index, rows int) bool {
	return index < rows-1 && (rows <= signatureRowsKeptTogether || index == rows-2)
}

// Spaces around a signature block, in points.
const (
	SignatureInset   = 4.0  // on each side in a row of three, to keep long titles apart
	GridSignatureGap = 10.0 // below a name in a grid, to keep it apart from the next title
	GridSigningSpace = 71.0 // above a name in a grid: 25 mm
)

// formatRecipients returns one line per recipient. In Vietnamese documents,
// each line starts with a dash and ends with a semicolon, or with a full stop
// if it is the last.
func (t *Typography) formatRecipients(recipients []string) []string {
	marked := make([]string, len(recipients))
	for i, s := range recipients {
		s = strings.TrimRight(strings.TrimSpace(typeface.CleanText(s)), ";,")
		if !t.FollowsDecree30 {
			marked[i] = s
			continue
		}
		switch {
		case i < len(recipients)-1:
			s += ";"
		case !strings.HasSuffix(s, ".") && !strings.HasSuffix(s, "…"): // a line may already end with an ellipsis
			s += "."
		}
		marked[i] = t.Bullet + s
	}
	return marked
}

// SignatureLines returns the lines of a signature block: the signer's office, a
// hint on how to sign, and last the name. The name's line is present even if it
// is blank, because its style reserves the space for the signature.
func (t *Typography) SignatureLines(s document.Signature) []StyledLine {
	var lines []StyledLine
	if s.Authority != "" {
		lines = append(lines, StyledLine{Style: StyleOffice, Text: s.Authority})
	}
	office := StyledLine{Style: StyleOffice, Text: s.Office}
	if t.isParty {
		office.Style = StylePlainOffice
	}
	lines = append(lines, office)
	if s.Hint != "" {
		lines = append(lines, StyledLine{Style: StyleHint, Text: s.Hint})
	}
	if s.Post != "" {
		return append(lines, StyledLine{Style: StyleSigner, Text: s.Post}, StyledLine{Style: StyleOffice, Text: s.Name})
	}
	return append(lines, StyledLine{Style: StyleSigner, Text: s.Name})
}

// RecipientLines returns the heading and entries of the list of recipients of
// d, or nil if d has no recipients.
func RecipientLines(d paper.Document) []StyledLine {
	if len(d.Receivers) == 0 {
		return nil
	}
	typography := TypographyOf(d)
	receivers := slice.Map(typography.formatRecipients(d.Receivers), func(s string) StyledLine {
		return StyledLine{Style: StyleRecipients, Text: s}
	})
	return append([]StyledLine{{Style: StyleRecipientsHeading, Text: typography.recipientsHeading}}, receivers...)
}
