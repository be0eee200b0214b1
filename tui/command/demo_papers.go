package command

import (
	"io"
	"os"
	"path/filepath"

	"thuky/data"
	"thuky/data/demo"
	"thuky/data/export"
)

// writeDemoPapers writes any absent sample files of the demos ids into dir, where the lists of files find
// them. It ignores errors, because a demo works without them.
func writeDemoPapers(keeper data.Keeper, dir string, ids []string) {
	for _, id := range ids {
		m, err := data.Fold(keeper.Source(), id)
		if err != nil || len(m.Units) == 0 {
			continue
		}
		for _, p := range demo.Record(id).Papers(m) {
			folder, file := filepath.Join(dir, p.Folder), p.Name+".pdf"
			if _, err := os.Stat(filepath.Join(folder, file)); err != nil {
				_, _ = export.Write(folder, file, func(w io.Writer) error { return export.PDF(w, p.Document) })
			}
		}
	}
}
