package minutes

import (
	"slices"
	"strings"

	"thuky/meeting"
	"thuky/meeting/lazy"
	"thuky/meeting/paper/document"
	"thuky/meeting/paper/prose"
)

// This file numbers Vietnamese annexes, and the references to them.

// annexLabel matches the word "Phụ lục" at the start of a title, and any number after it.
var annexLabel = lazy.Regexp(`^(?i:phụ lục)(?:\s+(?:số\s+)?(\d+|[IVX]+|[A-Z])(?:$|[\s:.–-]+)|\s*(?:$|[:.–-]\s*))`)

// cutAnnexLabel returns the label that starts heading, such as "Phụ lục 2", and the title after it. The
// label is "" unless it has a number.
func cutAnnexLabel(heading string) (label, title string) {
	typed := annexLabel().FindStringSubmatch(heading)
	if typed == nil {
		return "", heading
	}
	if typed[1] != "" {
		label = strings.TrimRight(typed[0], " :.–-")
	}
	return label, heading[len(typed[0]):]
}

// labelAnnexes returns the label of each annex, with a numeral if there are several. The numbers that
// the secretary typed stay, unless two annexes would then have the same label.
func labelAnnexes(annexes []document.Annex) []string {
	var byPosition, asTyped []string
	isTaken, clashes := map[string]bool{}, false
	for i, annex := range annexes {
		label := "Phụ lục"
		if len(annexes) > 1 {
			label += " " + prose.RomanNumeral(i+1)
		}
		byPosition = append(byPosition, label)
		if typed, _ := cutAnnexLabel(annex.Title); typed != "" {
			label = typed
		}
		asTyped = append(asTyped, label)
		clashes = clashes || isTaken[strings.ToUpper(label)]
		isTaken[strings.ToUpper(label)] = true
	}
	if clashes {
		return byPosition
	}
	return asTyped
}

// annexReference matches the words by which a generated sentence refers to an annex.
var annexReference = lazy.Regexp(`[Pp]hụ lục kèm theo`)

// numberReferencesToAnnexes adds each annex's numeral to the printed sentence that refers to it. The
// numerals are known only once every section has been arranged. A reworded sentence stays as it is.
func (w *writer) numberReferencesToAnnexes(sections []Section) {
	annexes := sections[len(sections)-1]
	if !w.IsVietnamese() || annexes.ID != meeting.AnnexSection {
		return
	}
	labels, count := labelAnnexes(groupEntriesIntoAnnexes(annexes)), 0
	labelOf := map[meeting.EntryKey]string{}
	for _, e := range annexes.Entries {
		if startsAnnex(e) || (count == 0 && len(e.Printed) > 0) {
			labelOf[e.Key] = labels[count]
			count++
		}
	}
	for _, annex := range w.annexes { // in the order of their references
		_, e := FindEntry(sections, annex.annexOf)
		label := labelOf[annex.Key]
		isNumbered := label != "" && label != "Phụ lục"
		if isNumbered && e != nil && (!e.isReworded() || e.Key.IsAnnexedReport()) {
			e.Printed = withFirstReference(e.Printed, label)
		}
	}
}

// withFirstReference returns a copy of blocks in which the first unnumbered reference has the given label.
func withFirstReference(blocks []document.Block, label string) []document.Block {
	blocks, isDone := slices.Clone(blocks), false
	prose.ReplaceRuns(blocks, func(runs []document.Run) []document.Run {
		for i, run := range runs {
			if at := annexReference().FindStringIndex(run.Text); at != nil && !isDone {
				runs, isDone = slices.Clone(runs), true
				runs[i].Text = run.Text[:at[0]] + label + " kèm theo" + run.Text[at[1]:]
			}
		}
		return runs
	})
	return blocks
}
