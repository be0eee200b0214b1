package minutes

import "testing"

func TestPrintedHonorifics_ApplyToLine(t *testing.T) {
	byName := map[string]string{"Lê Văn Giáp": "đồng chí", "Trần Thị Ất": ""}
	for _, test := range []struct {
		line, want    string
		replacesTyped bool
	}{
		{line: "Lê Văn Giáp, Vụ trưởng, trình bày.", want: "Đồng chí Lê Văn Giáp, Vụ trưởng, trình bày."},
		{line: `\Lê Văn Giáp nói *rõ*`, want: `\Đồng chí Lê Văn Giáp nói *rõ*`},
		{line: "Tổ gồm Lê Văn Giáp; Lê Văn Giáp.", want: "Tổ gồm đồng chí Lê Văn Giáp; đồng chí Lê Văn Giáp."},
		{line: "Ông Lê Văn Giáp nói.", want: "Đồng chí Lê Văn Giáp nói.", replacesTyped: true},
		{line: "Bà Trần Thị Ất nói.", want: "Trần Thị Ất nói.", replacesTyped: true},
		// These lines stay as they are.
		{line: "Ông Lê Văn Giáp nói."},
		{line: "Đồng chí Lê Văn Giáp nói.", replacesTyped: true},
		{line: "Lê Văn Giáp Tý nói."},
		{line: "Thứ trưởng Lê Văn Giáp nói."},
		{line: "Đường Lê Văn Giáp; phố Lê Văn Giáp"},
		{line: "| Lê Văn Giáp | 9 |"},
		{line: ""},
	} {
		if test.want == "" {
			test.want = test.line
		}
		if got := (printedHonorifics{byName, test.replacesTyped}).applyToLine(test.line); got != test.want {
			t.Errorf("applyToLine(%q) = %q, want %q", test.line, got, test.want)
		}
	}
}
