package name_test

import (
	"slices"
	"sync"
	"testing"

	"pgregory.net/rapid"

	"thuky/meeting/name"
)

func TestCompare_VietnameseOrder(t *testing.T) {
	want := []string{
		"An",
		"Nguyễn An",
		"Bạch Quốc An",
		"Lê Văn An",
		"Trần Văn An",
		"Nguyễn Văn Ẩn",
		"Lê Thị Bình",
		"Lê Thị Cúc",
		"Lê Thị Dung",
		"Lê Thị Đào",
		"Phan Chí Hiếu",
		"Trần Thị Hoa",
		"Trần Thị Hoà",
		"Trần Thị Hoả",
		"Trần Thị Hoã",
		"Trần Thị Hoá",
		"Trần Thị Hoạ",
		"Phan Anh Tuấn",
	}
	got := slices.Clone(want)
	slices.Reverse(got)
	slices.SortFunc(got, name.Compare)
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestAlphabetical_VietnameseOrder(t *testing.T) {
	want := []string{
		"Cục Công nghệ thông tin", "Cục Kế hoạch - Tài chính", "Thanh tra Bộ", "Văn phòng Bộ", "Vụ Dân sự", "Vụ Đảng",
	}
	got := slices.Clone(want)
	slices.Reverse(got)
	slices.SortFunc(got, name.Alphabetical)
	if !slices.Equal(got, want) {
		t.Errorf("got  %q\nwant %q", got, want)
	}
}

func TestCompareAndAlphabetical_TotalOrder(t *testing.T) {
	comparers := map[string]func(a, b string) int{"Compare": name.Compare, "Alphabetical": name.Alphabetical}
	for title, compare := range comparers {
		t.Run(title, rapid.MakeCheck(func(t *rapid.T) {
			text := messyTextGenerator()
			a, b, c := text.Draw(t, "a"), text.Draw(t, "b"), text.Draw(t, "c")
			if compare(a, b) != -compare(b, a) {
				t.Fatalf("comparison of %q and %q is not antisymmetric", a, b)
			}
			if (compare(a, b) == 0) != (name.Clean(a) == name.Clean(b)) {
				t.Fatalf("comparison of %q and %q disagrees with equality after Clean", a, b)
			}
			if compare(a, b) < 0 && compare(b, c) < 0 && compare(a, c) >= 0 {
				t.Fatalf("comparison of %q, %q and %q is not transitive", a, b, c)
			}
		}))
	}
}

func TestCompare_Concurrent(t *testing.T) {
	var wg sync.WaitGroup
	for range 8 {
		wg.Go(func() {
			for range 200 {
				if name.Compare("Lê Văn An", "Lê Văn Bình") >= 0 {
					t.Error("An does not come before Bình")
				}
			}
		})
	}
	wg.Wait()
}
