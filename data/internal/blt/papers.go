package blt

import (
	"bytes"

	"thuky/meeting/tally"
	"thuky/meeting/tally/ranked"
)

// readBallotLines reads the lines after the header, up to the line with only 0.
func (r *reader) readBallotLines() error {
	line, err := r.readSettingsBeforeBallots()
	if err != nil {
		return err
	}
	for ; line != nil; line = r.nextLine() {
		word, rest := cutWord(line)
		if word[0] == '(' { // the paper's identifier
			_, line, _ = bytes.Cut(line, []byte(")"))
			word, rest = cutWord(line)
			if parseNumber(word) != 1 {
				return r.errorAtCurrentLine(identifierText)
			}
		}
		papers := parseNumber(word)
		switch next, _ := cutWord(rest); {
		case papers == 0 && len(next) == 0:
			return nil
		case papers < 0:
			return r.errorAtCurrentLine(notCountText, excerptForError(word))
		case papers > tally.MaxCount-r.papers:
			return r.errorAtCurrentLine(tooManyPapersText, tally.MaxCount)
		}
		r.papers += papers
		if err := r.parseRankingLine(rest, papers); err != nil {
			return err
		}
	}
	return r.errorAtCurrentLine(noEndText)
}

// readSettingsBeforeBallots reads the settings that precede the ballot papers
// in a BLT election file. Each setting withdraws candidates or gives an option
// in square brackets. It returns the first line after the settings.
func (r *reader) readSettingsBeforeBallots() (lineAfterSettings []byte, err error) {
	for lineAfterSettings = r.nextLine(); lineAfterSettings != nil; lineAfterSettings = r.nextLine() {
		word, _ := cutWord(lineAfterSettings)
		if word[0] != '-' && word[0] != '[' {
			break
		}
		if err := r.readSetting(lineAfterSettings); err != nil {
			return nil, err
		}
	}
	standing := 0
	for i, index := range r.indexes {
		if index != withdrawn {
			r.indexes[i] = standing
			standing++
		}
	}
	if standing == 0 {
		return nil, r.errorAtCurrentLine(allWithdrawnText)
	}
	return lineAfterSettings, nil
}

// readSetting reads one line of settings from a BLT file. "-2 -5" and
// "[withdrawn 2 5]" withdraw candidates 2 and 5. "[nick a b c]" gives the
// candidates short names.
//
// It ignores options that tell another program how to count. These include the
// tie-breaking order "[tie 3 2 1]", because thuky has a lot drawn when one is
// needed.
func (r *reader) readSetting(line []byte) error {
	words := bytes.FieldsFunc(line, func(c rune) bool { return c == ']' || isSeparatorRune(c) })
	prefix := []byte("-")
	switch string(words[0]) {
	case "[tie", "[droop":
		return nil
	case "[nick":
		for i, alias := range words[1:] {
			r.aliases[string(alias)] = i + 1
		}
		return nil
	case "[withdrawn":
		words, prefix = words[1:], nil
	}
	for _, word := range words {
		number, ok := bytes.CutPrefix(word, prefix)
		if !ok {
			return r.errorAtCurrentLine(settingText, excerptForError(word))
		}
		candidate, err := r.candidateIndex(number)
		if err != nil {
			return err
		}
		r.indexes[candidate] = withdrawn
	}
	return nil
}

// parseRankingLine parses one ranking of the candidates, and adds it for the
// given number of identical ballot papers. Preferences count only up to the
// first rank that was skipped ("-") or shared ("2=3").
func (r *reader) parseRankingLine(line []byte, paperCount int) error {
	r.order = r.order[:0]
	interrupted, reason := false, tally.ReasonBlank
	word, rest := cutWord(line)
	for ; string(word) != "0"; word, rest = cutWord(rest) {
		candidate, err := r.candidateIndex(word)
		switch {
		case len(word) == 0:
			return r.errorAtCurrentLine(noZeroText)
		case err != nil:
			why, err := r.reasonFirstRankIsInvalid(word)
			if err != nil {
				return err
			}
			if !interrupted {
				interrupted, reason = true, why
			}
		case r.seenOn[candidate] == r.line:
			return r.errorAtCurrentLine(repeatedText, candidate+1)
		default:
			r.seenOn[candidate] = r.line
			if index := r.indexes[candidate]; index != withdrawn && !interrupted {
				r.order = append(r.order, index)
			}
		}
	}
	if extra, _ := cutWord(rest); len(extra) > 0 {
		return r.errorAtCurrentLine(afterZeroText, excerptForError(extra))
	}

	if len(r.order) > 0 {
		return r.Pile.Add(r.order, tally.Weight(paperCount))
	}
	if paperCount > 0 {
		r.Invalid[reason] += paperCount
	}
	return nil
}

// reasonFirstRankIsInvalid explains why a ballot paper with the given first
// preference is invalid. Either the voter skipped the first preference ("-"),
// or gave it to several candidates ("2=3"). It returns an error if firstRank is
// neither "-" nor made up of valid candidate numbers.
func (r *reader) reasonFirstRankIsInvalid(firstRank []byte) (reason string, err error) {
	if string(firstRank) == "-" {
		return ranked.ReasonNoFirst, nil
	}
	for part := range bytes.SplitSeq(firstRank, []byte("=")) {
		if _, err := r.candidateIndex(part); err != nil {
			return "", err
		}
	}
	return ranked.ReasonSeveralFirst, nil
}

// candidateIndex returns the position, from 0, of the candidate whose number or short
// name is word.
func (r *reader) candidateIndex(word []byte) (int, error) {
	number := parseNumber(word)
	if number < 0 {
		number = r.aliases[string(word)]
	}
	if number < 1 || number > len(r.indexes) {
		return 0, r.errorAtCurrentLine(notCandidateText, excerptForError(word), len(r.indexes))
	}
	return number - 1, nil
}
