package prose

import (
	"reflect"
	"testing"

	"thuky/meeting/paper/document"
)

func TestTable_WithoutEmptyColumns(t *testing.T) {
	head := []document.Column{
		{Title: "STT", Width: 1}, {Title: "Điểm", Width: 2}, {Title: "Ký", Width: 3}, {Title: "Ghi chú", Width: 4},
	}
	for name, c := range map[string]struct {
		rows   [][]string
		byHand []string
		want   document.Table
	}{
		"no rows":          {nil, nil, document.Table{Columns: head}},
		"nothing is empty": {[][]string{{"1", "a", "", ""}, {"2", "", "b", "c"}}, nil, document.Table{Columns: head, Rows: [][]string{{"1", "a", "", ""}, {"2", "", "b", "c"}}}},
		"two are empty":    {[][]string{{"1", "", "", "c"}}, nil, document.Table{Columns: []document.Column{head[0], head[3]}, Rows: [][]string{{"1", "c"}}}},
		"one is to be written in": {
			[][]string{{"1", "", "", "c"}},
			[]string{"Ký"},
			document.Table{Columns: []document.Column{head[0], head[2], head[3]}, Rows: [][]string{{"1", "", "c"}}},
		},
	} {
		got := WithoutEmptyColumns((document.Table{Columns: head, Rows: c.rows}), c.byHand...)
		if !reflect.DeepEqual(got, c.want) {
			t.Errorf("%s: %+v", name, got)
		}
	}
}
