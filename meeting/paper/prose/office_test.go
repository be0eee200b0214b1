package prose

import "testing"

func TestOfficeWithoutUnit_KeepsOtherOffices(t *testing.T) {
	for office, want := range map[string]string{
		"Bí thư, Phòng Hành chính":         "Bí thư",
		"Bí thư, Cục trưởng":               "Bí thư, Cục trưởng",
		"Giám đốc Sở Văn hóa, Thể thao":    "Giám đốc Sở Văn hóa, Thể thao",
		"Bí thư, Giám đốc, Trung tâm Sách": "Bí thư, Giám đốc",
	} {
		if got := officeWithoutUnit(office); got != want {
			t.Errorf("officeWithoutUnit(%q) = %q, want %q", office, got, want)
		}
	}
}
