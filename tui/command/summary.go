package command

import (
	"fmt"
	"io"
	"path/filepath"
	"strings"

	"github.com/spf13/cobra"

	"thuky/data"
	"thuky/data/export"
	"thuky/meeting/lang"
	"thuky/meeting/paper"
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
			"Một bảng: ai được đề nghị danh hiệu nào, bao nhiêu phiếu, theo thể lệ nào, thứ mấy. Lấy từ mọi hội nghị trong cơ sở dữ liệu,\n" +
				"hoặc từ các tệp lưu trữ và tệp bàn giao trong một thư mục. Mỗi hồ sơ được kiểm tra trước; hồ sơ không đúng được nêu tên và bỏ ra, mã kết thúc 3.",
			"Prints each name with its award, votes, voting rule and rank. The table covers all meetings in the database,\n" +
				"or the archives and .thuky files in FOLDER. A record that fails verification is reported and omitted, and the exit status is 3.",
		}),
		Example: "thuky summary --year 2026\nthuky summary D:\\2026 --out 2026.xlsx",
		Args:    argsBetween(0, 1),
		RunE: func(_ *cobra.Command, args []string) error {
			skipped := 0
			skip := func(err error) {
				skipped++
				fmt.Fprintln(p.errOut, p.errorMessage(err))
			}
			var rows []paper.Proposed
			var err error
			if len(args) > 0 {
				rows, err = data.ProposedIn(args[0], year, skip)
			} else {
				err = p.withReadOnlyDatabase(func(source data.Source) (err error) {
					rows, err = data.Proposed(source, year, skip)
					return err
				})
			}
			if err == nil {
				err = p.writeSummary(rows, out, asJSON)
			}
			if err == nil && skipped > 0 {
				message := lang.Text{
					"%d hồ sơ không đúng, không có trong bảng.",
					"%d record(s) do not hold, and are not in the table.",
				}
				err = fmt.Errorf("%w: %w", errCheckFailed, lang.Errorf(nil, message, skipped))
			}
			return err
		},
	}
	c.Flags().StringVar(&out, "out", "", p.translate(lang.Text{
		"tệp .xlsx hoặc .csv; không ghi thì in ra", "write the table to this .xlsx or .csv file",
	}))
	c.Flags().IntVar(&year, "year", 0,
		p.translate(lang.Text{"năm tổng kết; không ghi là mọi năm", "include only this year"}))
	c.Flags().BoolVar(&asJSON, "json", false, p.translate(lang.Text{"dạng JSON", "print JSON"}))
	return c
}

// writeSummary writes the award proposals to an XLSX or CSV file. out is the
// file's path. If it is empty, the proposals are printed as a table or as JSON.
func (p *program) writeSummary(rows []paper.Proposed, out string, asJSON bool) error {
	d := paper.Summary(p.lang, rows)
	table := d.Body[0].(paper.Table)
	switch format := strings.ToLower(filepath.Ext(out)); {
	case asJSON && out != "":
		return usageError(lang.Text{"Chọn một: --json hoặc --out", "Choose one: --json or --out"})
	case asJSON && out == "":
		if rows == nil {
			rows = []paper.Proposed{}
		}
		return p.out.printJSON(rows)
	case out == "" && len(rows) == 0:
		fmt.Fprintln(p.errOut, p.translate(lang.Text{
			"Chưa hội nghị nào có kết quả đề nghị khen thưởng.",
			"No meeting has proposed anybody for an award yet.",
		}))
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
	return usageError(lang.Text{"--out: %q không phải là tệp .xlsx hay .csv", "--out: %q is no .xlsx or .csv file"},
		filepath.Base(out))
}
