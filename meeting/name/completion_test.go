package name

import "testing"

func TestIsCompletion(t *testing.T) {
	for pair, want := range map[[2]string]bool{
		{"Thorpe", "Ivo Thorpe"}: true, {"hùng", "Trần Văn Hùng"}: true, {"Dan Reed", "Dan J. Reed"}: true,
		{"Hùng", "Trần Văn Hưng"}: false, {"Dan Reed", "Danielle Reed"}: false, {"Lee Ann", "Ann Lee Fox"}: false,
		{"Lou", "Lou And Tom"}: false, {"Lou", "Lou (Acting)"}: false, {"Nam", "Nam ký thay"}: false,
		{"", "Lou"}: false,
	} {
		if got := IsCompletion(pair[0], pair[1]); got != want {
			t.Errorf("%q: got %t", pair, got)
		}
	}
}
