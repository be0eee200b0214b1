package export

import (
	"strings"

	"thuky/meeting/paper"
)

// recipientsBesideSignature reports whether the recipients of d appear to the
// left of a single signature, as in most Vietnamese documents (NĐ
// 30/2020/NĐ-CP, Phụ lục III). They go below the signatures in English, or if
// there are several signatures, as in minutes (Mẫu 1.9).
func recipientsBesideSignature(d paper.Document) bool {
	return typographyOf(d).followsDecree30 && len(d.Signatures) == 1 && len(d.Receivers) > 0
}

// recipientsBelowSignatures reports whether d has recipients that are listed
// below the signatures.
func recipientsBelowSignatures(d paper.Document) bool {
	return len(d.Receivers) > 0 && !recipientsBesideSignature(d)
}

// arrangeSignatureCells arranges the signature blocks of d into rows of cells.
// P is the renderer's type for a cell. The recipients are included only if they
// go beside a single signature. Otherwise a lone signature shares its row with
// an empty cell, and goes on the right in Vietnamese or on the left in English.
func arrangeSignatureCells[P any](d paper.Document, signatureCell func(paper.Signature) P, recipients, empty P) [][]P {
	if recipientsBesideSignature(d) {
		return [][]P{{recipients, signatureCell(d.Signatures[0])}}
	}
	return mapSlice(paper.SignatureRows(d.Signatures), func(row []paper.Signature) []P {
		cells := mapSlice(row, signatureCell)
		switch {
		case len(cells) > 1:
			return cells
		case typographyOf(d).followsDecree30:
			return []P{empty, cells[0]}
		}
		return []P{cells[0], empty}
	})
}

// signatureRowsKeptTogether is the number of rows of signatures that share a page
// with the end of the text. Further rows, as when all members sign, may start a
// new page.
const signatureRowsKeptTogether = 3

// formatRecipients returns one line per recipient. In Vietnamese documents,
// each line starts with a dash and ends with a semicolon, or with a full stop
// if it is the last.
func (t *typography) formatRecipients(recipients []string) []string {
	marked := make([]string, len(recipients))
	for i, s := range recipients {
		s = strings.TrimRight(strings.TrimSpace(cleanText(s)), ";,")
		if !t.followsDecree30 {
			marked[i] = s
			continue
		}
		switch {
		case i < len(recipients)-1:
			s += ";"
		case !strings.HasSuffix(s, ".") && !strings.HasSuffix(s, "…"): // a line may already end with an ellipsis
			s += "."
		}
		marked[i] = t.bullet + s
	}
	return marked
}
