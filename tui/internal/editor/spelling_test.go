package editor_test

import (
	"os"
	"slices"
	"strings"
	"testing"

	"thuky/tui/internal/editor/spelling"
)

func checkerFor(l spelling.Language) *spelling.Checker {
	c := &spelling.Checker{}
	c.SetLanguage(l)
	return c
}

func unknownWords(c *spelling.Checker, line string) string {
	var words []string
	for _, r := range c.Unknown(line) {
		words = append(words, line[r.From:r.To])
	}
	return strings.Join(words, " ")
}

func TestUnknown_ChecksOnlyLowerCaseWords(t *testing.T) {
	t.Parallel()
	c := checkerFor(spelling.English("the\r\nclerk\r\nreceived\r\ndon't\r\nwell\r\nMonday\r\n"))
	for line, want := range map[string]string{
		"the clerk recieved":                       "recieved",
		"**recieved**, (teh) ‘clerc’ 'clerk'.":     "recieved teh clerc",
		"Okonkwo NHS iPhone O'Brien x (iv) 5 kg":   "",
		"don’t the clerk’s clerc's":                "clerc's",
		"well-recieved the/teh |teh|5|":            "recieved teh teh",
		"bob@example.org https://a.b/teh notes.md": "",
		"3rd 7.30pm covid-19 e.g. the_teh":         "",
		"monday minuted протокол 会议 \xff teh":      "monday teh",
	} {
		if got := unknownWords(c, line); got != want {
			t.Errorf("in %q, the unknown words are %q, want %q", line, got, want)
		}
	}
}

func TestUnknown_FollowsAddedWordsAndLanguage(t *testing.T) {
	t.Parallel()
	const line = "the lengthsman’s"
	c := checkerFor(spelling.English("the"))
	for _, step := range []struct {
		change func()
		want   string
	}{
		{func() {}, "lengthsman’s"},
		{func() { c.Add("lengthsman") }, ""},
		{func() { c.Remove("lengthsman") }, "lengthsman’s"},
		{func() { c.SetLanguage(nil) }, ""},
	} {
		step.change()
		if got := unknownWords(c, line); got != step.want {
			t.Errorf("the unknown words are %q, want %q", got, step.want)
		}
	}
}

func TestVietnamese_AcceptsWellFormedSyllables(t *testing.T) {
	t.Parallel()
	const line = "nghiệp ngành ghế gà gì gìn giếng già giữ giường kế kỳ cá của hòa hoà thủy thuỷ khỏe quả quý quốc " +
		"quyền quỳnh người rượu ngoài khuỷu thuở hoạt xoóc chuyện yếu ướt đ/c v/v kg email"
	if got := unknownWords(checkerFor(spelling.Vietnamese), line); got != "" {
		t.Errorf("these words are unknown: %s", got)
	}
}

func wantFirstCorrections(t *testing.T, c *spelling.Checker, slips map[string]string) {
	t.Helper()
	for slip, want := range slips {
		if unknownWords(c, slip) != slip {
			t.Errorf("%q is accepted", slip)
		}
		if got := c.Corrections(slip); slices.Index(got, want) != 0 {
			t.Errorf("the corrections of %q are %q, want %q first", slip, got, want)
		}
	}
}

func TestVietnamese_CorrectsSlips(t *testing.T) {
	t.Parallel()
	wantFirstCorrections(t, checkerFor(spelling.Vietnamese), map[string]string{
		"hoatj": "hoạt", "ddoongj": "động", "nguowif": "người", "ngiệp": "nghiệp", "nghành": "ngành", "gế": "ghế",
		"cế": "kế", "kông": "công", "qá": "quá", "cuả": "của", "hòan": "hoàn", "qúa": "quá", "viêc": "viếc",
		"hộinghị": "hội nghị",
	})
}

func TestEnglish_CorrectsSlipsWithSystemWordList(t *testing.T) {
	t.Parallel()
	list, err := os.ReadFile("/usr/share/dict/british-english")
	if err != nil {
		t.Skipf("install the package wbritish: %v", err)
	}
	wantFirstCorrections(t, checkerFor(spelling.English(string(list))), map[string]string{
		"recieved": "received", "commitee": "committee", "untill": "until", "seperate": "separate", "teh": "the",
		"monday": "Monday", "didnt": "didn't", "color": "colour", "thecouncil": "the council",
	})
}

func TestChecker_JudgesWordAgainAfterChange(t *testing.T) {
	checker := checkerFor(spelling.English("hall"))
	for i, step := range []struct {
		change  func()
		unknown int
	}{
		{func() {}, 1},
		{func() { checker.Add("zorp") }, 0},
		{func() { checker.Remove("zorp") }, 1},
		{func() { checker.SetLanguage(spelling.English("hall zorp")) }, 0},
	} {
		step.change()
		line := "zorp" + strings.Repeat(" hall", i+1) // a new line, with a word that was judged before
		if got := checker.Unknown(line); len(got) != step.unknown {
			t.Errorf("step %d: %q has %d unknown words, want %d", i, line, len(got), step.unknown)
		}
	}
}
