package meeting

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
	"unicode/utf8"

	"thuky/meeting/lazy"
	"thuky/meeting/markup"
	"thuky/meeting/name"
)

const (
	// MaxItemLevel is the deepest level of an agenda item.
	MaxItemLevel = 3
	// MaxLabel is the length, in runes, of the longest label of an agenda item.
	MaxLabel = 20
)

// An OutlineItem holds how deeply an agenda item is nested, and its label, such
// as "a)".
type OutlineItem struct {
	Item  ID     `json:"item"`
	Level int    `json:"level"`           // from 1 to MaxItemLevel
	Label string `json:"label,omitempty"` // as typed; empty if the item is numbered automatically
}

// OutlineSet is the event that sets the order, nesting and labels, such as
// "a)", of all agenda items. The first item is on level 1, the top, and no item
// is more than one level below the previous one. [Meeting.IndentItem] and
// similar methods build the event.
type OutlineSet struct {
	Items      []OutlineItem `json:"items"`
	Unnumbered bool          `json:"unnumbered,omitempty"` // items without a label have no number either
	With       bool          `json:"with,omitempty"`       // undone together with the previous event
}

var _ = registerEvent[OutlineSet]()

// Kind returns the name and version under which this type of event is saved in
// the meeting record.
func (OutlineSet) Kind() string { return "outline-set/1" }

func (b OutlineSet) isUndoneWithPreviousEvent() bool { return b.With }

func (b OutlineSet) check(m *Meeting, _ time.Time) error {
	listed, previousLevel := map[ID]bool{}, 0
	for _, o := range b.Items {
		err := firstError(
			errorOf(requireByID(m.Items, o.Item)),
			refuseIf(listed[o.Item], ErrTaken, o.Item),
			refuseIf(o.Level < 1 || o.Level > min(previousLevel+1, MaxItemLevel), ErrItemLevel),
			refuseIf(utf8.RuneCountInString(o.Label) > MaxLabel || hasLineBreak(o.Label), ErrItemLabel, MaxLabel),
		)
		if err != nil {
			return err
		}
		listed[o.Item], previousLevel = true, o.Level
	}
	return firstError(refuseIf(len(b.Items) != len(m.Items), ErrAgendaChanged),
		refuseIf(m.hasSameAgendaStructure(b), ErrNoChange))
}

// hasSameAgendaStructure reports whether the agenda items already have the order,
// levels and labels that b would set.
func (m *Meeting) hasSameAgendaStructure(b OutlineSet) bool {
	return b.Unnumbered == m.Unnumbered && slices.Equal(b.Items, m.CurrentOutlinePayload().Items)
}

func (b OutlineSet) apply(m *Meeting, _ Event) {
	items, restructured := make([]*Item, len(b.Items)), false
	for i, o := range b.Items {
		it := m.Item(o.Item)
		restructured = restructured || (it.Level != o.Level && !it.Inserted)
		items[i], it.Level, it.Label = it, o.Level, o.Label
	}
	m.Items, m.Unnumbered = items, b.Unnumbered
	if restructured { // the numbers of the adopted agenda would now have gaps
		for _, it := range m.Items {
			it.outlineNumber = ""
		}
	}
	m.numberItems()
}

// CurrentOutlinePayload returns an event payload with the current order, levels
// and labels of the agenda items. The caller may change it, for example to set
// Unnumbered, and record it.
func (m *Meeting) CurrentOutlinePayload() OutlineSet {
	b := OutlineSet{Items: make([]OutlineItem, len(m.Items)), Unnumbered: m.Unnumbered}
	for i, it := range m.Items {
		b.Items[i] = OutlineItem{it.ID, it.Level, it.Label}
	}
	return b
}

// HasCustomAgendaNumbering reports whether the agenda has sub-items, typed
// labels or unnumbered items, as opposed to a flat list numbered from 1.
func (m *Meeting) HasCustomAgendaNumbering() bool {
	return m.Unnumbered || slices.ContainsFunc(m.Items, func(it *Item) bool { return it.Level > 1 || it.Label != "" })
}

// itemAndSubItemsRange returns the range in m.Items of an item and all items
// below it. The item must exist.
func (m *Meeting) itemAndSubItemsRange(id ID) (from, to int) {
	from = indexByID(m.Items, id)
	return from, m.endOfSubItems(from)
}

// endOfSubItems returns the index in m.Items that follows the sub-items of the item at index.
func (m *Meeting) endOfSubItems(index int) (end int) {
	for end = index + 1; end < len(m.Items) && m.Items[end].Level > m.Items[index].Level; {
		end++
	}
	return end
}

// indexOfItem returns the index in m.Items of it, or of the item that it is a copy of.
func (m *Meeting) indexOfItem(it *Item) int {
	if at := slices.Index(m.Items, it); at >= 0 { // much quicker than comparing IDs
		return at
	}
	return indexByID(m.Items, it.ID)
}

// ItemWithSubItems returns an item followed by its sub-items on every level.
// The caller must not modify the slice.
func (m *Meeting) ItemWithSubItems(it *Item) []*Item {
	from := m.indexOfItem(it)
	return slices.Clip(m.Items[from:m.endOfSubItems(from)])
}

// SubItems returns the agenda items directly below the given item. For nil it
// returns the top-level items.
func (m *Meeting) SubItems(parent *Item) []*Item {
	if parent == nil {
		return filter(m.Items, func(it *Item) bool { return it.Level == 1 })
	}
	return filter(m.ItemWithSubItems(parent), func(it *Item) bool { return it.Level == parent.Level+1 })
}

// Parent returns the agenda item that contains the given sub-item, such as item
// 3 for item 3.2. It returns nil for a top-level item.
func (m *Meeting) Parent(it *Item) *Item {
	if it.Level == 1 {
		return nil
	}
	for _, earlier := range slices.Backward(m.Items[:m.indexOfItem(it)]) {
		if earlier.Level < it.Level {
			return earlier
		}
	}
	return nil
}

// EarliestStartOfItemOrSubItems returns when an item or any of its sub-items
// first began, or zero if none has.
func (m *Meeting) EarliestStartOfItemOrSubItems(it *Item) time.Time {
	return earliestStartTime(m.ItemWithSubItems(it))
}

// IsOnlyHeadingForSubItems reports whether an agenda item only groups its
// sub-items, as "3. Reports" does for "3.1 Treasurer". It is false if the item
// has business of its own: submitted motions, or a procedure such as an
// election that no sub-item takes over.
func (m *Meeting) IsOnlyHeadingForSubItems(it *Item) bool {
	below := m.ItemWithSubItems(it)[1:]
	if len(below) == 0 || len(it.Submissions) > 0 || m.storedMotions(it) != nil {
		return false
	}
	return !slices.ContainsFunc(m.TypesOfItem(it), func(itemType ItemType) bool {
		delegated := slices.ContainsFunc(below, func(sub *Item) bool { return sub.Type == itemType })
		return (m.storesPlan && itemType.IsBusiness()) || (itemType.info().hasSteps && !delegated)
	})
}

// shiftNestingLevels changes the nesting of agenda items by the given number of
// levels, but no deeper than MaxItemLevel.
func shiftNestingLevels(items []*Item, levels int) {
	for _, it := range items {
		it.Level = min(it.Level+levels, MaxItemLevel)
	}
}

// levelForInsertionBefore returns the level of nesting for a new agenda item
// that is inserted in front of the item with the given ID. An empty ID means
// the end of the agenda. The level is chosen so that existing items do not
// become sub-items of the new item.
func (m *Meeting) levelForInsertionBefore(before ID) int {
	if before == "" {
		return 1
	}
	return m.Item(before).Level
}

// ShownNumber returns the number to print before an agenda item: the label that
// the secretary typed, or else an automatic number such as "3", "3.1" or "4a".
// It is empty if the item has neither.
func (it *Item) ShownNumber() string {
	if it.renumbered != nil {
		return *it.renumbered
	}
	return it.ownNumber()
}

// ownNumber is like [Item.ShownNumber], but counts every item of the agenda.
func (it *Item) ownNumber() string { return cmp.Or(it.Label, it.outlineNumber) }

// Heading returns the item's name after its label or number: "3. Reports",
// "3.1 Treasurer", "a) Hedges".
func (it *Item) Heading() string {
	if it.Label == "" && it.ShownNumber() != "" && it.Level == 1 {
		return it.ShownNumber() + ". " + it.Name
	}
	return strings.TrimSpace(it.ShownNumber() + " " + it.Name)
}

// ItemNumberOrQuotedName returns the words by which a sentence refers to an
// item: "3", "3.1", "IV(a)", or its name in quotation marks if it has no
// number.
func (m *Meeting) ItemNumberOrQuotedName(it *Item) string {
	number, parent := trimLabelPunctuation(it.ShownNumber()), m.Parent(it)
	switch {
	case number == "":
		return "“" + it.Name + "”"
	case parent == nil || strings.Contains(number, "."):
		return number
	}
	return m.ItemNumberOrQuotedName(parent) + "(" + number + ")"
}

// trimLabelPunctuation returns label without the punctuation around it.
func trimLabelPunctuation(label string) string { return strings.Trim(label, "().:/") }

// assignAgendaItemNumbers assigns numbers such as 1, 1.1 and 1.1.1 to the agenda
// items that have no typed label. Once the numbers are fixed, an item is
// renumbered only if its parent's number changes.
func (m *Meeting) assignAgendaItemNumbers() {
	flat, renumbers := !m.HasCustomAgendaNumbering(), !m.hasFixedNumbers()
	for _, it := range m.Items {
		switch {
		case flat:
			it.outlineNumber = it.Number
		case renumbers || m.Unnumbered || it.Label != "":
			it.outlineNumber = ""
		}
	}
	if !flat && !m.Unnumbered {
		m.numberSubItems(nil)
	}
}

// numberSubItems assigns consecutive numbers to the agenda items nested under
// parent. If parent is nil, it numbers the whole agenda. If the next number is
// already in use, it adds a letter instead. For example, an item between "4"
// and "5" becomes "4a".
func (m *Meeting) numberSubItems(parent *Item) {
	prefix := ""
	if parent != nil && parent.ownNumber() != "" {
		prefix = trimLabelPunctuation(parent.ownNumber()) + "."
	}
	siblings, countable := m.SubItems(parent), parent == nil || prefix != ""
	hasLabel := func(it *Item) bool { return it.Label != "" }

	taken, kept := map[string]bool{}, map[string]bool{}
	for _, it := range siblings {
		own, fits := strings.CutPrefix(it.outlineNumber, prefix)
		// An item can bring a sibling's number from another parent with the same label.
		if !countable || !fits || strings.Contains(own, ".") || kept[it.outlineNumber] {
			it.outlineNumber = ""
		}
		kept[it.outlineNumber] = true
		taken[trimLabelPunctuation(it.ownNumber())] = true
	}

	count := 0
	for _, it := range siblings {
		next := prefix + strconv.Itoa(count+1)
		addedLate := it.Inserted && parent == nil && !m.hasNotBegun()
		switch {
		case it.ownNumber() != "" || !countable || it.Untitled:
		case it.Slot.ProgrammeOnly && slices.ContainsFunc(siblings, hasLabel): // the secretary gave it no number
		case !taken[next] && !addedLate:
			it.outlineNumber = next
		case count > 0 || it.Inserted: // a planned item before one labelled "1" stays unnumbered
			it.outlineNumber = withUnusedLetterSuffix(prefix+strconv.Itoa(count), func(n string) bool {
				return taken[n]
			})
		}

		if number := trimLabelPunctuation(it.ownNumber()); number != "" {
			taken[number], count = true, lastNumberComponent(number, count+1)
		}
		m.numberSubItems(it)
	}
}

// lastNumberComponent returns the last component of an agenda item's number,
// such as 2 for "3.2a". It returns the fallback value if that component is not
// in digits, as in "IV".
func lastNumberComponent(number string, fallback int) int {
	count, err := strconv.Atoi(strings.TrimRight(number[strings.LastIndex(number, ".")+1:], letters))
	if err != nil {
		return fallback
	}
	return count
}

// The methods below build the events that reorder, nest and label agenda items. They do not
// validate: Check reports why a change is impossible. Their items must be those of m.

// IndentItem returns the event payload that nests an agenda item under the item
// above it. Its own sub-items move with it.
func (m *Meeting) IndentItem(it *Item) OutlineSet { return m.eventToShiftItemNesting(it, +1) }

// OutdentItem returns the event payload that moves an agenda item and its
// sub-items out by one nesting level. The order of the agenda does not change.
// As in a word processor, later items under the same parent therefore become
// sub-items of the moved item.
func (m *Meeting) OutdentItem(it *Item) OutlineSet { return m.eventToShiftItemNesting(it, -1) }

func (m *Meeting) eventToShiftItemNesting(it *Item, levels int) OutlineSet {
	b := m.CurrentOutlinePayload()
	from, to := m.itemAndSubItemsRange(it.ID)
	for i := from; i < to; i++ {
		b.Items[i].Level += levels
	}
	return b
}

// RelabelItem returns the event payload that replaces an agenda item's
// automatic number with label, such as "a)". If label is empty, the item is
// numbered automatically again.
func (m *Meeting) RelabelItem(it *Item, label string) OutlineSet {
	b := m.CurrentOutlinePayload()
	b.Items[indexByID(m.Items, it.ID)].Label = name.Normalize(label)
	return b
}

// EventToMoveItemUp returns the payload that swaps an item with the previous
// one under the same parent. Both keep their sub-items.
func (m *Meeting) EventToMoveItemUp(it *Item) ItemMoved {
	siblings := m.SubItems(m.Parent(it))
	return ItemMoved{it.ID, siblings[max(0, indexByID(siblings, it.ID)-1)].ID}
}

// EventToMoveItemDown returns the event payload that swaps an agenda item with the
// next item under the same parent. Both keep their sub-items.
func (m *Meeting) EventToMoveItemDown(it *Item) ItemMoved {
	siblings := m.SubItems(m.Parent(it))
	switch later := siblings[indexByID(siblings, it.ID)+1:]; {
	case len(later) == 0:
		return ItemMoved{it.ID, it.ID}
	case len(later) > 1:
		return ItemMoved{it.ID, later[1].ID}
	case it.Level == 1:
		return ItemMoved{it.ID, ""}
	default: // ItemMoved cannot name the end of a parent's sub-items
		return ItemMoved{later[0].ID, it.ID}
	}
}

// InsertItemAfter returns the event payloads that add n to the agenda. The new
// item follows the given item and its sub-items, and is nested as deeply as the
// given item. A single undo reverses the whole insertion.
func (m *Meeting) InsertItemAfter(it *Item, n NewItem) []Body {
	inserted := ItemInserted{NewItem: n, Planned: m.hasNotBegun()}
	_, end := m.itemAndSubItemsRange(it.ID)
	if end < len(m.Items) {
		inserted.Before = m.Items[end].ID
	}
	if m.levelForInsertionBefore(inserted.Before) == it.Level {
		return []Body{inserted}
	}
	outline := m.CurrentOutlinePayload()
	outline.Items, outline.With = slices.Insert(outline.Items, end, OutlineItem{Item: n.ID, Level: it.Level}), true
	return []Body{inserted, outline}
}

// AgendaReplacementPayloads returns the event payloads that replace the agenda
// with items, before the meeting begins. lines[i] gives the nesting level and
// label of items[i]. A single undo reverses all the payloads. It returns nil if
// the agenda would not change.
func (m *Meeting) AgendaReplacementPayloads(items []NewItem, lines []AgendaLine) (payloads []Body) {
	planned, after := AgendaPlanned{items}, &Meeting{Items: m.Items, Unnumbered: m.Unnumbered}
	if !planned.matchesCurrentAgenda(m) {
		planned.apply(after, Event{}) // this leaves the items of m unchanged
		payloads = append(payloads, planned)
	}
	outline := OutlineSet{Unnumbered: m.Unnumbered, With: len(payloads) > 0}
	for i, line := range lines {
		outline.Items = append(outline.Items, OutlineItem{items[i].ID, line.Level, line.Label})
	}
	if !after.hasSameAgendaStructure(outline) {
		payloads = append(payloads, outline)
	}
	return payloads
}

// An AgendaLine is one item of a typed or pasted agenda.
type AgendaLine struct {
	Level int    // from 1 to MaxItemLevel
	Label string // such as "3.1", "a)" or "IV."; empty for a bullet or a plain line
	Name  string // the rest of the line
}

// AgendaLine returns the item's level, label and name, as they appear in a
// typed agenda.
func (it *Item) AgendaLine() AgendaLine { return AgendaLine{it.Level, it.Label, it.Name} }

// String returns the line in the form that [ParseAgenda] reads. A sub-item
// without a label gets a bullet.
func (l AgendaLine) String() string {
	switch {
	case l.Label != "":
		return l.Label + " " + l.Name
	case l.Level == 2:
		return "- " + l.Name
	case l.Level == MaxItemLevel:
		return "+ " + l.Name
	}
	return l.Name
}

// ParseAgenda returns the items of a typed or pasted agenda, and skips blank
// lines. The first item is on level 1. Each later item is at most one level
// deeper than the previous one.
//
// A line's level depends on the style of its numbering, as in package markup.
// For example, lines that start with "1.", "a)" and "2." are on levels 1, 2 and
// 1. A new style goes one level deeper, and an earlier style returns to its
// level.
//
// There are three special cases. An indented line that starts again from "1."
// or "a)" is a sub-item. A line with no number or bullet is on level 1, unless
// it is indented. In "- 1. Chair", the bullet sets the level and "1." is kept
// as the label.
func ParseAgenda(lines []string) []AgendaLine {
	var (
		items   []AgendaLine
		markers []markup.Marker
		indents []string
	)
	for _, line := range lines {
		text := strings.TrimSpace(line)
		if text == "" {
			continue
		}

		marker, name := markup.CutPastedMarker(text)
		item := AgendaLine{Name: name}
		if !marker.IsBullet() {
			item.Label = string(marker)
		} else if label, rest := markup.CutPastedMarker(name); !label.IsBullet() {
			item.Label, item.Name = string(label), rest
		}
		items, markers = append(items, item), append(markers, marker)
		indents = append(indents, line[:strings.Index(line, text)])
	}

	treatRomanNumeralsAsSameList(markers, indents)
	for i, block := range markup.Parse(placeholderListLinesForAgenda(markers, indents)) {
		items[i].Level = block.Level
	}
	nestRestartedLists(items, indents)

	previous := 0
	for i := range items {
		items[i].Level = min(items[i].Level, previous+1, MaxItemLevel)
		previous = items[i].Level
	}
	return items
}

var romanNumeralPattern = lazy.Regexp(`^[IVX]+$`)

// treatRomanNumeralsAsSameList corrects an agenda whose numbering slips into
// Roman numerals, as in "1., 2., 3., IV.". It replaces "IV." in markers with
// the agenda's first marker, "1.", so that all four items get the same level.
// It does not replace numerals that are indented further, or that belong to a
// sub-list starting from I.
func treatRomanNumeralsAsSameList(markers []markup.Marker, indents []string) {
	first := slices.IndexFunc(markers, func(m markup.Marker) bool { return m != "" })
	style := func(m markup.Marker) string { return strings.TrimLeft(string(m), "0123456789") }
	if first < 0 || len(style(markers[first])) != 1 || markers[first].IsBullet() {
		return
	}
	inSubList := false
	for i := first; i < len(markers); i++ {
		switch label := trimLabelPunctuation(string(markers[i])); {
		case style(markers[i]) == style(markers[first]):
			inSubList = false
		case label == "I", label == "U", label == "W": // after U and W, V and X are letters
			inSubList = true
		case !inSubList && romanNumeralPattern().MatchString(label) && len(indents[i]) <= len(indents[first]):
			markers[i] = markers[first]
		}
	}
}

// nestRestartedLists finds indented agenda lines where the numbering starts
// again, as with "1." or "a)". It makes each such list a sub-list of the line
// above, even if both use the same style of number. Indentation alone does not
// make a sub-list, because the spaces may only be there to right-align the
// numbers.
func nestRestartedLists(items []AgendaLine, indents []string) {
	firstLabels := []string{"1", "a", "A", "i", "I"}
	for i := 1; i < len(items); i++ {
		restarts := slices.Contains(firstLabels, trimLabelPunctuation(items[i].Label))
		shift := items[i-1].Level + 1 - items[i].Level
		if !restarts || shift <= 0 || len(indents[i]) <= len(indents[i-1]) {
			continue
		}
		for j := i; j < len(items) && len(indents[j]) > len(indents[i-1]); j++ {
			items[j].Level += shift
		}
	}
}

// placeholderListLinesForAgenda returns a dummy list line, such as "1. Item",
// for each line of an agenda. Each keeps the original's bullet or number and
// its nesting, so that package markup can work out the levels. A line without a
// bullet or number is given one.
func placeholderListLinesForAgenda(markers []markup.Marker, indents []string) []string {
	list, topLevel := make([]string, len(markers)), topLevelMarker(markers, indents)
	for i, marker := range markers {
		switch {
		case marker != "":
		case len(indents[i]) > len(indents[0]):
			marker = "–"
		default:
			marker = topLevel
		}
		if strings.Contains(trimLabelPunctuation(string(marker)), ".") { // without a stop, "7.20" would be a quantity
			marker = markup.Marker(trimLabelPunctuation(string(marker)) + ".")
		}
		list[i] = indents[i] + string(marker) + " Item"
	}
	return strings.Split(markup.ConvertPastedText(strings.Join(list, "\n")), "\n")
}

// topLevelMarker returns a list marker, such as "1.", for the lines of a pasted
// agenda that have no bullet or number. With this marker, those lines become
// top-level items.
//
// For example, suppose that the agenda starts with the plain line "Welcome". If
// the first marker after it is "1." or "I.", that item is on the same level as
// "Welcome". If it is "a)", "1.1" or "-", that item is a sub-item of "Welcome".
func topLevelMarker(markers []markup.Marker, indents []string) markup.Marker {
	for i, marker := range markers {
		if marker == "" {
			continue
		}
		label := trimLabelPunctuation(string(marker))
		isMinor := marker.IsBullet() || strings.Contains(label, ".") || strings.ContainsFunc(label, unicode.IsLower)
		if i == 0 || (!isMinor && indents[i] == indents[0]) {
			return marker
		}
		break
	}
	return "(XX)" // a style that agendas do not use
}
