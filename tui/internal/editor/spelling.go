package editor

import (
	"slices"

	"thuky/meeting/paper"
	"thuky/tui/internal/editor/spelling"
)

// An UnknownWord is a word of the minutes that the spelling check does not know.
// It is valid until the text changes.
type UnknownWord struct {
	Word string
	Line string // the line that contains the word
	row  int
	at   spelling.Range
}

// CheckSpellingWith makes the Buffer underline the words that checker does not know.
func (b *Buffer) CheckSpellingWith(checker *spelling.Checker) { b.checker = checker }

// CountUnknownWords returns the number of words that the editor would underline
// in the given minutes.
func CountUnknownWords(sections []paper.Section, checker *spelling.Checker) int {
	b := New("count")
	b.CheckSpellingWith(checker)
	b.Load(sections, 0)
	return len(b.UnknownWords())
}

// unknownInRow returns the unknown words in the row at index. A row that is left
// out of the minutes has none.
func (b *Buffer) unknownInRow(index int) spelling.Ranges {
	if r := b.rows[index]; !r.omit && !r.private {
		return b.checker.Unknown(r.text)
	}
	return nil
}

// underlinedInRow returns the byte ranges to underline in the row at index. It
// leaves out the word that is still being typed.
func (b *Buffer) underlinedInRow(index int) spelling.Ranges {
	unknown := b.unknownInRow(index)
	if index != b.cursor.row || !b.history.inGroup || b.history.groupEnd != b.cursor {
		return unknown
	}
	return slices.DeleteFunc(slices.Clone(unknown), func(r spelling.Range) bool { return r.To == b.cursor.col })
}

// HasUnderlineAtCursor reports whether a word is underlined in the cursor's line.
func (b *Buffer) HasUnderlineAtCursor() bool { return len(b.underlinedInRow(b.cursor.row)) > 0 }

// underline returns word in the style of an unknown word. Lip Gloss would style
// each letter separately, which is too slow for a page in another language.
func (v view) underline(word string) string {
	const on, off = "\x1b[4m", "\x1b[24m"
	return on + v.f.Theme.Warn.Render(word) + off
}

// UnknownWords returns the unknown words of the minutes. The first is the last one
// that starts at or before the cursor, which is usually the latest slip. The others
// follow in the order of the text, wrapping around.
func (b *Buffer) UnknownWords() []UnknownWord { return b.unknownWordsFrom(b.cursor, 0) }

// UnderlinedWordAt returns the underlined word to which p points, if there is one.
func (b *Buffer) UnderlinedWordAt(p Pointer) (_ UnknownWord, found bool) {
	if !p.Inside || p.x < 0 {
		return UnknownWord{}, false
	}
	l := b.newLayout(b.width)
	at := l.positionAt(l.nearestLine(p.line), p.x)
	if !b.underlinedInRow(at.row).Contains(at.col) {
		return UnknownWord{}, false
	}
	return b.unknownWordsFrom(at, 0)[0], true
}

// UnknownWordsFrom returns the unknown words of the minutes, starting at the place
// where w was found and wrapping around.
func (b *Buffer) UnknownWordsFrom(w UnknownWord) []UnknownWord {
	return b.unknownWordsFrom(position{w.row, w.at.From}, 0)
}

// UnknownWordsAfter returns the unknown words of the minutes, starting after the place
// where w was found and wrapping around.
func (b *Buffer) UnknownWordsAfter(w UnknownWord) []UnknownWord {
	return b.unknownWordsFrom(position{w.row, w.at.From}, 1)
}

// unknownWordsFrom returns the unknown words of the minutes, wrapping around. The first
// is offset words after the last one that starts at or before p.
func (b *Buffer) unknownWordsFrom(p position, offset int) []UnknownWord {
	var words []UnknownWord
	first := 0
	for i, r := range b.rows {
		for _, at := range b.unknownInRow(i) {
			if (position{i, at.From}).compare(p) <= 0 {
				first = len(words) + offset
			}
			words = append(words, UnknownWord{Word: r.text[at.From:at.To], Line: r.text, row: i, at: at})
		}
	}
	return slices.Concat(words[first:], words[:first])
}

// Around returns the parts of w's line before and after the word.
func (w UnknownWord) Around() (before, after string) { return w.Line[:w.at.From], w.Line[w.at.To:] }

// has reports whether w is still where it was found.
func (b *Buffer) has(w UnknownWord) bool { return w.row < len(b.rows) && b.rows[w.row].text == w.Line }

// GoToWord moves the cursor to the end of w, unless the text has changed.
func (b *Buffer) GoToWord(w UnknownWord) {
	if b.has(w) {
		b.placeCursor(position{w.row, w.at.To})
	}
}

// Correct replaces w, and leaves the cursor where the user was typing. A passage
// that the program generated then counts as reworded, which the first result
// reports. ok is false if the text has changed, or cannot be edited.
func (b *Buffer) Correct(w UnknownWord, correction string) (reworded, ok bool) {
	if !b.has(w) {
		return false, false
	}

	line, at := w.Line, w.at
	if r := b.rows[w.row]; r.origin == generated {
		if !r.canReword() {
			return false, false
		}
		first, _ := b.rowRangeOfEntry(w.row)
		line = r.read.GeneratedLines[w.row-first]
		at.To = offsetInMarkup(line, w.Line, at.To-1) + 1
		at.From = at.To - len(w.Word)
		if at.From < 0 || at.To > len(line) || line[at.From:at.To] != w.Word {
			return false, false
		}
	}

	b.editWithUndo(complete, func() {
		cursor, wasGenerated := b.cursor, b.cursorRow().origin == generated
		reworded = b.makeEntryEditableAtRow(w.row) && !b.rows[w.row].isFact()
		b.rows[w.row].text = line[:at.From] + correction + line[at.To:]
		switch {
		case wasGenerated && b.cursorRow().origin != generated: // the row now shows its markup
			cursor = b.endOfRow(cursor.row)
		case cursor.row == w.row && cursor.col > at.From:
			cursor.col = max(cursor.col, at.To) + len(correction) - len(w.Word)
		}
		b.placeCursor(cursor)
	})
	return reworded, true
}
