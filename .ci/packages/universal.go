// Command universal combines single-processor macOS programs into one universal
// binary. Usage: universal OUT PROGRAM...
package main

import (
	"bytes"
	"debug/macho"
	"encoding/binary"
	"log"
	"os"
)

// page is the largest page size of these processors, as a power of two. Each
// program starts on a page boundary.
const page = 14

func main() {
	var programs [][]byte
	for _, path := range os.Args[2:] {
		b, err := os.ReadFile(path)
		if err != nil {
			log.Fatal(err)
		}
		programs = append(programs, b)
	}
	var all bytes.Buffer
	write := func(numbers ...uint32) { _ = binary.Write(&all, binary.BigEndian, numbers) } // a Buffer cannot fail
	align := func(at int) int { return (at + 1<<page - 1) >> page << page }
	write(macho.MagicFat, uint32(len(programs)))
	at := align(8 + 20*len(programs))
	for _, b := range programs {
		f, err := macho.NewFile(bytes.NewReader(b))
		if err != nil {
			log.Fatal(err)
		}
		write(uint32(f.Cpu), f.SubCpu, uint32(at), uint32(len(b)), page)
		at = align(at + len(b))
	}
	for _, b := range programs {
		all.Write(make([]byte, align(all.Len())-all.Len()))
		all.Write(b)
	}
	if err := os.WriteFile(os.Args[1], all.Bytes(), 0o755); err != nil {
		log.Fatal(err)
	}
}
