package command

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/export"
	"thuky/data/store"
	"thuky/meeting/lang"
	"thuky/meeting/paper/awards"
	"thuky/meeting/paper/document"
)

// summaryCommand returns the command that lists the award proposals of all
// meetings.
func (p *program) summaryCommand() *cobra.Command {
	var out string
	var year int
	var asJSON bool
	c := &cobra.Command{
		Use: p.translate(lang.Text{"summary [THƯ-MỤC]", "summary [FOLDER]"}),
		Short: p.translate(lang.Text{
			"Tổng hợp đề nghị khen thưởng của mọi hội nghị", "List those proposed for awards across meetings",
		}),
		Long: p.translate(lang.Text{
			"In tên, danh hiệu, số phiếu, thể lệ và thứ hạng của từng trường hợp được đề nghị. " +
				"Số liệu lấy từ mọi hội nghị trong cơ sở dữ liệu, " +
				"hoặc từ các tệp lưu trữ và tệp bàn giao trong THƯ-MỤC.\n" +
				"Hồ sơ không hợp lệ được báo và không đưa vào bảng; khi đó mã kết thúc là 3.",
			"Prints each name with its award, votes, voting rule and rank. " +
				"It covers all meetings in the database, or the archives and .thuky files in FOLDER.\n" +
				"A record that fails verification is reported and omitted, and the exit status is 3.",
		}),
		Example: "thuky summary --year 2026\nthuky summary D:\\2026 --out 2026.xlsx",
		Args:    argsBetween(0, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			skipped := 0
			skip := func(err error) {
				skipped++
				fmt.Fprintln(p.errOut, p.errorMessage(err))
			}

			var rows []awards.Proposed
			var err error
			if len(args) > 0 {
				rows, err = data.ProposedIn(args[0], year, skip)
			} else {
				err = p.withReadOnlyDatabase(func(source store.Source) (err error) {
					rows, err = data.Proposed(source, year, skip)
					return err
				})
			}

			if err == nil {
				err = p.writeSummary(rows, out, asJSON)
			}
			if err == nil && skipped > 0 {
				message := lang.Text{
					"Có %d hồ sơ không hợp lệ nên không được đưa vào bảng.", "The table omits %d invalid record(s).",
				}
				err = fmt.Errorf("%w: %w", errCheckFailed, lang.Errorf(nil, message, skipped))
			}
			return err
		},
	}

	c.Flags().StringVar(&out, "out", "", p.translate(lang.Text{
		"ghi bảng vào tệp .xlsx hoặc .csv này", "write the table to this .xlsx or .csv file",
	}))
	p.setFlagPlaceholder(c, "out", fileValue)
	c.Flags().IntVar(&year, "year", 0, p.translate(lang.Text{"chỉ tổng hợp năm này", "include only this year"}))
	p.setFlagPlaceholder(c, "year", lang.Text{"NĂM", "YEAR"})
	p.describeFlagDefault(c, "year", lang.Text{"mọi năm", "all years"})
	c.Flags().BoolVar(&asJSON, "json", false, p.translate(lang.Text{"in ra dạng JSON", "print JSON"}))
	return c
}

// writeSummary writes the award proposals to an XLSX or CSV file. out is the
// file's path. If it is empty, the proposals are printed as a table or as JSON.
func (p *program) writeSummary(rows []awards.Proposed, out string, asJSON bool) error {
	d := awards.Summary(p.dataLang(), rows)
	table := d.Body[0].(document.Table)
	switch format := strings.ToLower(filepath.Ext(out)); {
	case asJSON && out != "":
		return usageError(lang.Text{"--json không dùng được cùng --out.", "--json cannot be used with --out."})
	case asJSON && out == "":
		return p.out.printJSON(proposalsForJSON(rows))
	case out == "" && len(rows) == 0:
		fmt.Fprintln(p.errOut, p.translate(lang.Text{
			"Chưa hội nghị nào có kết quả đề nghị khen thưởng.", "No meeting has proposed anyone for an award yet.",
		}))
		return nil
	case out == "" && p.out.isTerminal():
		p.printProposalTables(rows)
		return nil
	case out == "":
		var headings []string
		for _, c := range table.Columns {
			headings = append(headings, c.Title)
		}
		p.out.printLine(headings...)
		for _, row := range table.Rows {
			p.out.printLine(row...)
		}
		p.explainDataLang()
		return nil
	case format == ".xlsx", format == ".csv":
		render := func(w io.Writer) error { return export.XLSX(w, d) }
		if format == ".csv" {
			render = func(w io.Writer) error { return export.CSV(w, table) }
		}
		path, err := export.Write(filepath.Dir(out), filepath.Base(out), render)
		if err == nil {
			p.out.printLine(path)
		}
		return err
	}
	return usageError(lang.Text{
		"Không ghi được bảng vào “%s”. Hãy chọn tệp .xlsx hoặc .csv.",
		"Cannot write the table to “%s”. Use an .xlsx or .csv file.",
	}, filepath.Base(out))
}

// proposalsForJSON returns the proposals with real numbers of votes, such as 136.7,
// in place of scaled ones. The result is never nil.
func proposalsForJSON(proposals []awards.Proposed) []any {
	type withFractions struct {
		awards.Proposed
		Votes json.Number `json:"votes"`
		Of    json.Number `json:"of"`
	}
	rows := make([]any, len(proposals))
	for i, r := range proposals {
		rows[i] = r
		if r.Decimals > 0 {
			votes, total := r.FormatVotes(lang.English) // JSON has a decimal point too
			r.Decimals = 0
			rows[i] = withFractions{r, json.Number(votes), json.Number(total)}
		}
	}
	return rows
}

// proposalColumns are the columns of the table of one meeting's proposals.
var proposalColumns = []column{
	{lang.Text{"Danh hiệu", "Award"}, wrapped},
	{lang.Text{"Được đề nghị", "Name"}, wrapped},
	{lang.Text{"Hạng", "Rank"}, rightAligned},
	{lang.Text{"Phiếu", "Votes"}, rightAligned},
	{lang.Text{"Thể lệ", "Rule"}, wrapped},
	{lang.Text{"Ghi chú", "Remarks"}, wrapped},
}

// printProposalTables prints a caption and a table for each meeting, because a
// single table of all the columns would not fit a terminal. The proposals of a
// meeting must be adjacent.
func (p *program) printProposalTables(proposals []awards.Proposed) {
	for len(proposals) > 0 {
		first := proposals[0]
		n := slices.IndexFunc(proposals, func(r awards.Proposed) bool { return r.Meeting != first.Meeting })
		if n < 0 {
			n = len(proposals)
		}
		var rows [][]string
		for _, r := range proposals[:n] {
			votes := ""
			if r.Of > 0 {
				inFavour, total := r.FormatVotes(p.lang)
				votes = inFavour + "/" + total
			}
			rows = append(rows, []string{r.Award, r.Name, strconv.Itoa(r.Rank), votes, r.Rule, r.Remark})
		}
		p.printProposalCaption(first)
		p.printTable(proposalColumns, rows)
		proposals = proposals[n:]
		if len(proposals) > 0 {
			p.out.printLine()
		}
	}
}

// printProposalCaption prints the organisation, date and fingerprint of the
// meeting that made the proposal r.
func (p *program) printProposalCaption(r awards.Proposed) {
	facts := []string{
		cmp.Or(p.formatDate(r.Start), strconv.Itoa(r.Year)),
		p.translate(lang.Text{"mã hồ sơ %s", "fingerprint %s"}, r.Code),
	}
	if r.Demo {
		facts = append(facts, p.translate(lang.Text{"bản minh họa", "demo"}))
	}
	if r.Running {
		facts = append(facts, p.translate(lang.Text{"chưa bế mạc", "not closed yet"}))
	}
	for _, line := range wrapWords(r.Body, p.out.width) {
		p.out.printLine(line)
	}
	p.out.printLine(strings.Join(facts, ", "))
}
