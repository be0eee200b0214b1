package export

import (
	"strings"

	"thuky/meeting/paper"
)

// beside says whether the receivers stand on the left of a single signature, as in most papers (NĐ 30/2020/NĐ-CP,
// Phụ lục III). Under several signatures, as in minutes (Mẫu 1.9), and in English they follow below.
func beside(d paper.Document) bool {
	return typographyOf(d).decree && len(d.Signatures) == 1 && len(d.Receivers) > 0
}

// receiversBelow says whether receivers follow the signatures.
func receiversBelow(d paper.Document) bool { return len(d.Receivers) > 0 && !beside(d) }

// closingRows are the rows of what ends a paper, each of places side by side: the signatures, with the receivers where they
// stand beside a single one. Any other single signatory has half of the width: the right one by the decree, else the left.
func closingRows[P any](d paper.Document, signatory func(paper.Signature) P, receivers, empty P) [][]P {
	if beside(d) {
		return [][]P{{receivers, signatory(d.Signatures[0])}}
	}
	return all(signatureRows(d.Signatures), func(row []paper.Signature) []P {
		places := all(row, signatory)
		switch {
		case len(places) > 1:
			return places
		case typographyOf(d).decree:
			return []P{empty, places[0]}
		}
		return []P{places[0], empty}
	})
}

// signatureRows deals the signatures out to rows of at most three, as evenly as they go, the fuller rows first.
func signatureRows(all []paper.Signature) [][]paper.Signature {
	const most = 3
	rows := make([][]paper.Signature, 0, (len(all)+most-1)/most)
	for left := cap(rows); left > 0; left-- {
		n := (len(all) + left - 1) / left
		rows = append(rows, all[:n])
		all = all[n:]
	}
	return rows
}

// receiverLines are the lines of the receivers. By the decree each has the dash before it and its mark after it: a semicolon,
// a full stop after the last.
func (t *typography) receiverLines(receivers []string) []string {
	marked := make([]string, len(receivers))
	for i, s := range receivers {
		s = strings.TrimRight(strings.TrimSpace(clean(s)), ";,")
		if !t.decree {
			marked[i] = s
			continue
		}
		switch {
		case i < len(receivers)-1:
			s += ";"
		case !strings.HasSuffix(s, ".") && !strings.HasSuffix(s, "…"): // which ends "Lưu: VT, …" by itself
			s += "."
		}
		marked[i] = t.dash + s
	}
	return marked
}
