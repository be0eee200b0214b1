package meeting

import (
	"slices"
	"strconv"
	"strings"
)

// labelSequences lists the labels other than numbers with which agendas count their items.
var labelSequences = [][]string{
	strings.Fields("i ii iii iv v vi vii viii ix x xi xii xiii xiv xv xvi xvii xviii xix xx"),
	strings.Split(letters, ""),
	strings.Split("abcdđeghiklmnopqrstuvxy", ""),
}

// closeGapsInLabels renumbers the typed labels of outline, which has lost some items of the
// last agenda and gained others. The slice starts with a list of siblings, and includes their
// sub-items. parent is the label above them. isNew reports whether an item was gained.
func closeGapsInLabels(outline []OutlineItem, parent string, isNew func(ID) bool) {
	var siblings []int
	var labels []string
	for i, o := range outline {
		if o.Level != outline[0].Level {
			continue
		}
		siblings = append(siblings, i)
		if o.Label != "" {
			labels = append(labels, o.Label)
		}
	}
	sequence := consecutiveLabels(labels, parent, len(siblings))
	for n, at := range siblings {
		o, end := &outline[at], len(outline)
		if len(sequence) > 0 && (o.Label != "" || isNew(o.Item)) {
			o.Label, sequence = sequence[0], sequence[1:]
		}
		if n+1 < len(siblings) {
			end = siblings[n+1]
		}
		closeGapsInLabels(outline[at+1:end], o.Label, isNew)
	}
}

// consecutiveLabels returns n labels in the style of the given ones, such as "a)" or "3.1".
// It returns nil if they have no common style, or continue a count from elsewhere.
func consecutiveLabels(labels []string, parent string, n int) (result []string) {
	if len(labels) == 0 {
		return nil
	}
	before, first, after := splitLabel(labels[0])
	numbers := make([]string, n+len(letters))
	for i := range numbers {
		numbers[i] = strconv.Itoa(i + 1)
	}
	sequence := findFunc(append(slices.Clip(labelSequences), numbers), func(sequence []string) bool {
		return len(sequence) >= n && !slices.ContainsFunc(labels, func(label string) bool {
			prefix, count, _ := splitLabel(label)
			return prefix != before || !slices.Contains(sequence, strings.ToLower(count))
		})
	})
	continuesCount := parent != "" && slices.Contains(numbers[1:], first) && before == ""
	if sequence == nil || continuesCount {
		return nil
	}
	if _, number, _ := splitLabel(parent); strings.HasSuffix(before, ".") && slices.Contains(numbers, number) {
		before = trimLabelPunctuation(parent) + "."
	}
	for _, count := range sequence[:n] {
		if first != strings.ToLower(first) {
			count = strings.ToUpper(count)
		}
		result = append(result, before+count+after)
	}
	return result
}

// splitLabel splits a label such as "3.2)" around its last counter, which here is "2".
func splitLabel(label string) (before, count, after string) {
	end := len(strings.TrimRight(label, ").:/"))
	start := strings.LastIndexAny(label[:end], "(. ") + 1
	return label[:start], label[start:end], label[end:]
}
