package randomtest

import (
	"math"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"unicode/utf8"

	"thuky/meeting/lang"
	"thuky/meeting/paper/document"
	"thuky/tui/internal/text"
)

// A figure is a number of a vote that screens, slides and documents state.
type figure struct {
	name    string
	wording wording  // its group is the number
	columns []string // the titles of the table columns that have it
	// fits reports whether n is right for the line l of the vote v.
	fits func(v *vote, l line, n float64) bool
}

// A wording has a pattern for each language. In its source, # stands for a number,
// @ for a name and @@ for a list of names.
type wording [2]*regexp.Regexp

func newWording(vietnamese, english string) wording {
	const annotated = `@\w(?: \([^)]*\))?`
	expand := strings.NewReplacer(
		"#", `\d+(?:[.,]\d+)*`, "@@", annotated+`(?:(?:, |; | and | và )`+annotated+`)*`, "@", `@\w`)
	return wording{
		lang.Vietnamese: regexp.MustCompile(expand.Replace(vietnamese)),
		lang.English:    regexp.MustCompile(expand.Replace(english)),
	}
}

// findAll returns the groups that are not empty in each match of w.
func (w wording) findAll(l lang.Lang, content string) (matches [][]string) {
	for _, groups := range w[l].FindAllStringSubmatch(content, -1) {
		matches = append(matches, filter(groups[1:], func(group string) bool { return group != "" }))
	}
	return matches
}

// isOneOf returns a function for figure.fits that accepts any of the given values.
func isOneOf(values func(*vote, line) []int) func(*vote, line, float64) bool {
	return func(v *vote, l line, n float64) bool { return slices.Contains(values(v, l), int(n)) }
}

var (
	shareWording = newWording(
		`[\du] tán thành \((#)%\)|phiếu, (#)%|(?:phiếu|được #) \((#)%\)[;.]|hông qua \((#)%\)`,
		`for \((#)%\)|votes?, (#)%|Reached: (#)%|(?:Received #|Carried|Lost) \((#)%\)`)
	shareColumns = []string{"Tỷ lệ", "Share"}
)

var figures = []figure{
	{
		"votes for",
		newWording(`(#)(?:/# [^,\d]*?| phiếu)? tán thành(?: \(|,|\.|$)|Đồng ý: (#)|`+
			`được (#) (?:phiếu )?\(|@ \((#)(?:/#)? phiếu, `,
			`(#) (?:votes? )?for(?:,| \(|\.|$)|\bfor (#), |Received (#)|@ \((#) votes?, `),
		[]string{
			"Đồng ý", "Tán thành", "Số tán thành", "Số phiếu bầu", "Ưu tiên 1", "For", "Votes given", "First choices",
		},
		isOneOf(func(_ *vote, l line) []int { return []int{l.inFavour} }),
	},
	{
		"votes against",
		newWording(`(#) không tán thành|; không đồng ý: (#)`, `(#) against|against (#)`),
		[]string{"Không đồng ý", "Không tán thành", "Against"},
		isOneOf(func(_ *vote, l line) []int { return []int{l.against} }),
	},
	{
		"abstentions",
		newWording(`(#) không (?:có )?ý kiến|không ý kiến: (#)`, `(#) abstaining|no mark (#)`),
		[]string{"Không ý kiến", "Không đánh dấu", "Không ghi mức", "Abstained", "No mark", "No level"},
		isOneOf(func(_ *vote, l line) []int { return []int{l.none} }),
	},
	{
		"votes needed",
		newWording(`ít nhất (#) (?:phiếu|ý kiến)|^Cần .*: (#) (?:phiếu|ý kiến)`, `Needed: (#)|at least (#) votes`), nil,
		isOneOf(func(_ *vote, l line) []int { return []int{l.needed} }),
	},
	{
		"base",
		newWording(`^Cần .*tổng số (#) |tỷ lệ tính trên (#) `, `Needed: .* of (#) `), nil,
		isOneOf(func(_ *vote, l line) []int { return []int{l.base} }),
	},
	{
		"papers issued",
		newWording(`phát ra:? (#)`, `issued (#)|All (#) papers issued`), nil,
		isOneOf(func(v *vote, _ line) []int { return []int{len(v.cards), v.voterVotes()} }),
	},
	{
		"papers returned",
		newWording(`[;·] thu về:? (#)`, `returned (#)`), nil,
		isOneOf(func(v *vote, _ line) []int { return []int{v.result.returned, v.result.returnedVotes} }),
	},
	{
		"valid papers",
		newWording(`[;·] hợp lệ:? (#)`, `\bvalid (#)`),
		[]string{"Hợp lệ", "Valid"},
		isOneOf(func(v *vote, _ line) []int { return []int{v.result.valid, v.result.validVotes} }),
	},
	{
		"invalid papers",
		newWording(`không hợp lệ:? (#)`, `(?:invalid|spoilt) (#)`),
		[]string{"Không hợp lệ", "Spoilt"},
		isOneOf(func(v *vote, _ line) []int {
			return []int{v.result.returned - v.result.valid, v.result.returnedVotes - v.result.validVotes}
		}),
	},
	{
		"voters in person",
		newWording(`(#) trực tiếp`, `(#) in person`), nil,
		isOneOf(func(v *vote, _ line) []int { return []int{v.present} }),
	},
	{
		"voters by proxy",
		newWording(`(#) qua ủy quyền`, `(#) by proxy`), nil,
		isOneOf(func(v *vote, _ line) []int { return []int{v.proxies} }),
	},
	{
		"voters by post",
		newWording(`(#) gửi văn bản`, `(#) by post`), nil,
		isOneOf(func(v *vote, _ line) []int { return []int{v.byPost} }),
	},
	{
		"percentage", shareWording, shareColumns,
		func(_ *vote, l line, n float64) bool {
			return math.Abs(n-100*float64(l.inFavour)/float64(l.base)) <= 0.01
		},
	},
	{
		"side of the threshold", shareWording, shareColumns,
		func(v *vote, l line, n float64) bool {
			shown, threshold := int(math.Round(n*1e6))*v.rule.den, 100e6*v.rule.num
			seemsToPass := shown > threshold || (shown == threshold && !v.rule.strict)
			return v.rule.num == 0 || l.stages != nil || l.passes == (seemsToPass || (v.hasCastingVote && isTied(l)))
		},
	},
}

// sums has the wordings whose first number is the sum of the others.
var sums = newWording(`triệu tập (#); có mặt (#); vắng mặt (#)`, `(#) in all, (#) present, (#) absent`)

// A claim is a number that a passage gives for a figure.
type claim struct {
	figure *figure
	number float64
}

var numberPattern = regexp.MustCompile(`\d+(?:[.,]\d+)*`)

// parseNumber returns the value of a number as the language l writes it.
func parseNumber(l lang.Lang, s string) float64 {
	s = strings.ReplaceAll(s, lang.Text{".", ","}[l], "")
	n, _ := strconv.ParseFloat(strings.Replace(s, ",", ".", 1), 64) // callers match a number first
	return n
}

// numbersIn returns the whole numbers in a text of the language l.
func numbersIn(l lang.Lang, content string) (numbers []int) {
	for _, s := range numberPattern.FindAllString(content, -1) {
		numbers = append(numbers, int(parseNumber(l, s)))
	}
	return numbers
}

// countedVotes returns the declared votes that have figures. If the passage
// names the subjects of some votes, it returns only those.
func countedVotes(among []*vote, passage string) []*vote {
	counted := filter(among, func(v *vote) bool { return v.declared && !v.uncounted })
	if named := motionsIn(passage, counted); len(named) > 0 {
		return named
	}
	return counted
}

// motionsIn returns the votes on the typed motions that a passage quotes.
func motionsIn(passage string, among []*vote) []*vote {
	return filter(among, func(v *vote) bool { return markerPattern.MatchString(v.subject) && mentions(passage, v) })
}

func mentions(passage string, v *vote) bool {
	return strings.Contains(strings.ToLower(passage), strings.ToLower(v.subject))
}

// checkClaims checks that all the figures of a passage are those of one vote. If
// the passage names candidates, the figures must be theirs.
func (s *session) checkClaims(source, passage string, claims []claim, among []*vote) {
	if len(claims) == 0 {
		return
	}
	right := 0 // the most claims in a row that fit any vote
	for _, v := range among {
		var lines []line
		for i, name := range v.names {
			if strings.Contains(passage, name) {
				lines = append(lines, v.result.lines[i])
			}
		}
		if lines == nil {
			lines = v.result.lines
		}
		wrong := slices.IndexFunc(claims, func(c claim) bool {
			return !slices.ContainsFunc(lines, func(l line) bool { return c.figure.fits(v, l, c.number) })
		})
		if wrong < 0 {
			return
		}
		right = max(right, wrong)
	}
	wrong := claims[right]
	s.report(sameFigures, "%s gives %v for the "+wrong.figure.name+": %s", source, wrong.number, passage)
}

var sentenceEnd = regexp.MustCompile(`\. |\n`)

// checkSentences checks the figures in each sentence of a text.
func (s *session) checkSentences(source, content string, among []*vote) {
	for _, sentence := range sentenceEnd.Split(content, -1) {
		// The figures of a proxy's instructions are not those of the count.
		if !strings.ContainsAny(sentence, "0123456789") || instructionPattern.MatchString(sentence) {
			continue
		}
		short, claims := s.cutSharesOfStatedBase(source, s.abbreviate(sentence))
		for i, f := range figures {
			for _, groups := range f.wording.findAll(s.plan.lang, short) {
				claims = append(claims, claim{&figures[i], parseNumber(s.plan.lang, groups[0])})
				s.cover(f.name + " in " + s.plan.lang.String())
			}
		}
		s.checkClaims(source, sentence, claims, among)
		for _, groups := range sums.findAll(s.plan.lang, short) {
			n := numbersIn(s.plan.lang, strings.Join(groups, " "))
			s.expect(n[0] == sum(n[1:]), sameFigures, "%s does not add up: %s", source, sentence)
		}
	}
}

var (
	statedBasePattern = regexp.MustCompile(`Trên tổng số ([\d.]+) phiếu biểu quyết của cổ đông dự họp`)
	sharePattern      = regexp.MustCompile(`([\d.]+) \(([\d,]+)%\)`)
	attendingVotes    = figure{
		name: "votes of those attending", fits: isOneOf(func(v *vote, _ line) []int { return []int{v.voterVotes()} }),
	}
)

// cutSharesOfStatedBase checks the percentages of a sentence that states its own base,
// which need not be that of the rule. It returns the sentence without them, and the
// claim about that base. It returns any other sentence unchanged.
func (s *session) cutSharesOfStatedBase(source, sentence string) (string, []claim) {
	stated := statedBasePattern.FindStringSubmatch(sentence)
	if stated == nil {
		return sentence, nil
	}
	base := parseNumber(s.plan.lang, stated[1])
	for _, share := range sharePattern.FindAllStringSubmatch(sentence, -1) {
		votes, percent := parseNumber(s.plan.lang, share[1]), parseNumber(s.plan.lang, share[2])
		s.expect(math.Abs(percent-100*votes/base) <= 0.01, sameFigures, "%s has a wrong share: %s", source, sentence)
	}
	return sharePattern.ReplaceAllString(sentence, "$1"), []claim{{&attendingVotes, base}}
}

// checkShownFigures checks the screen and the slide of a result that has just been
// declared.
func (s *session) checkShownFigures() {
	v := s.shownResult
	if v == nil || v.uncounted || v.combined {
		return
	}
	slide, _ := s.App.RoomPicture()
	if slide.IsText() { // a page of the minutes has the figures of other votes
		return
	}
	result, minutes := s.splitOffLiveMinutes()
	s.checkSentences("the screen", result, []*vote{v})
	s.checkSentences("the live minutes", minutes, countedVotes(slices.Concat(s.votes, s.superseded), ""))
	if !strings.Contains(slide.String(), v.subject) {
		return
	}
	among := []*vote{v}
	if slide.State == "winners" { // they include those of earlier rounds
		among = filter(s.votes, func(other *vote) bool { return other.election == v.election && !other.uncounted })
	}
	s.checkSentences("the slide", slide.String(), among)
	for _, row := range slide.Rows {
		numbers := numbersIn(s.plan.lang, row.Value)
		if v.election != nil && len(numbers) > 0 {
			s.checkClaims("the slide", row.Name, []claim{{&figures[0], float64(numbers[0])}}, among)
		}
	}
}

// splitOffLiveMinutes returns the screen without the pane of the minutes, which reports earlier
// votes too. It returns that pane's text on one line, without the first sentence, which may be cut.
func (s *session) splitOffLiveMinutes() (rest, minutes string) {
	const footerHeight = 2
	title := regexp.MustCompile(s.say(text.MinutesName) + `   +(` + s.say(text.LiveMinutesDraft) + `|` +
		regexp.QuoteMeta(s.say(text.ConfidentialMark)) + `)`)
	lines, left := strings.Split(strings.TrimRight(s.Screen(), "\n"), "\n"), -1
	for i, line := range lines[:len(lines)-footerHeight] {
		if at := title.FindStringIndex(line); at != nil {
			left = utf8.RuneCountInString(line[:at[0]])
		} else if cells := []rune(line); left >= 0 && len(cells) > left {
			lines[i] = string(cells[:left])
			minutes += strings.TrimSpace(string(cells[left:])) + " "
		}
	}
	_, minutes, _ = strings.Cut(itemNumber.ReplaceAllString(minutes, ""), ". ")
	return strings.Join(lines, "\n"), minutes
}

var itemNumber = regexp.MustCompile(`^\S+\. `)

// checkPrintedFigures checks the sentences and tables of every document.
func (s *session) checkPrintedFigures() {
	seen := map[string]bool{}
	for _, d := range s.documents {
		among := slices.Concat(s.votes, s.superseded)
		if d.isAboutOneVote() {
			among = filter(among, func(v *vote) bool { return mentions(d.text, v) })
		}
		for passage := range strings.Lines(d.prose()) {
			if !seen[passage] {
				seen[passage] = true
				s.checkSentences(d.kind, passage, countedVotes(among, passage))
			}
		}
		for _, t := range d.tables() {
			s.checkTable(d, t, among)
			s.checkTotalRow(d, t)
		}
		if d.kind == "registration" {
			s.checkRegistrationSummary(d)
		}
	}
}

// checkTable checks the figures in each row of t, by the titles of its columns.
func (s *session) checkTable(d parsedDocument, t document.Table, among []*vote) {
	for _, row := range t.Rows {
		var claims []claim
		for column, cell := range row {
			number, title := numberPattern.FindString(cell), t.Columns[column].Title
			for i, f := range figures {
				if number != "" && slices.Contains(f.columns, title) {
					claims = append(claims, claim{&figures[i], parseNumber(s.plan.lang, number)})
				}
			}
			if level := slices.Index(levelNames, title); level >= 0 && number != "" {
				claims = append(claims, claim{votesForLevel(level), parseNumber(s.plan.lang, number)})
			}
		}
		passage := strings.Join(row, " | ")
		s.checkClaims(d.kind, passage, claims, countedVotes(among, passage))
	}
}

// votesForLevel returns the figure for the votes of the level with the given index.
func votesForLevel(level int) *figure {
	fits := func(_ *vote, l line, n float64) bool { return l.levels != nil && l.levels[level] == int(n) }
	return &figure{name: "votes for a level", fits: fits}
}

// columnSum returns the sum of the first numbers in a column of rows.
func (s *session) columnSum(rows [][]string, column int) (total float64) {
	for _, row := range rows {
		if number := numberPattern.FindString(row[column]); number != "" {
			total += parseNumber(s.plan.lang, number)
		}
	}
	return total
}

// checkTotalRow checks that a last row for totals has the sums of the others.
func (s *session) checkTotalRow(d parsedDocument, t document.Table) {
	last := len(t.Rows) - 1
	if last < 0 || !slices.Contains(t.Rows[last], lang.Text{"Tổng cộng", "Total"}[s.plan.lang]) {
		return
	}
	for column, cell := range t.Rows[last] {
		if numberPattern.MatchString(cell) {
			adds := s.columnSum(t.Rows[:last], column) == s.columnSum(t.Rows[last:], column)
			s.expect(adds, sameFigures, "the total %s in %s is not the sum of its rows", cell, d.kind)
		}
	}
}

var attendingWording = newWording(`Tham dự: (#)/.*?: (#) trên`, `Attending: (#) of.*? held (#) of`)

// checkRegistrationSummary checks that the members and votes below the
// registration list are those of whole groups of rows. A group is the rows that
// say the same about attendance, apart from names and times.
func (s *session) checkRegistrationSummary(d parsedDocument) {
	t, groups := d.tables()[0], map[string][2]int{}
	title := lang.Text{"Dự họp", "Attendance"}[s.plan.lang]
	column := slices.IndexFunc(t.Columns, func(c document.Column) bool { return c.Title == title })
	for i, m := range s.members {
		key := detailPattern.ReplaceAllString(s.abbreviate(t.Rows[i][column]), "")
		groups[key] = [2]int{groups[key][0] + 1, groups[key][1] + m.votes}
	}
	totals := [][2]int{{}}
	for _, group := range groups {
		for _, total := range totals {
			totals = append(totals, [2]int{total[0] + group[0], total[1] + group[1]})
		}
	}
	for _, found := range attendingWording.findAll(s.plan.lang, d.text) {
		n := numbersIn(s.plan.lang, strings.Join(found, " "))
		s.expect(slices.Contains(totals, [2]int(n)), sameFigures,
			"the registration list has the totals %v, unlike its rows", n)
		s.cover("registration totals")
	}
}

var detailPattern = regexp.MustCompile(`@\w|\d`)

// wordingRows returns the names under which the rows of the tables of wordings
// are covered.
func wordingRows() (rows []string) {
	for _, l := range []lang.Lang{lang.Vietnamese, lang.English} {
		for _, f := range figures {
			rows = append(rows, f.name+" in "+l.String())
		}
		for _, a := range attributions {
			rows = append(rows, a.name+" in "+l.String())
		}
	}
	return append(rows, "registration totals")
}
