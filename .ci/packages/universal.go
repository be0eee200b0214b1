// Command universal combines single-processor macOS programs into one universal
// binary. Usage: universal OUT PROGRAM...
//
// It has no tests of its own. .ci/package runs it.
package main

import (
	"bytes"
	"debug/macho"
	"encoding/binary"
	"log"
	"os"
)

// pageShift is the base-2 logarithm of the largest page size of these
// processors. Each program starts on a page boundary.
const pageShift = 14

// Sizes in bytes of the file header and of the entry for each program.
const headerSize, entrySize = 8, 20

func main() {
	var programs [][]byte
	for _, path := range os.Args[2:] {
		b, err := os.ReadFile(path)
		if err != nil {
			log.Fatal(err)
		}
		programs = append(programs, b)
	}
	var out bytes.Buffer
	write := func(numbers ...uint32) { _ = binary.Write(&out, binary.BigEndian, numbers) } // a Buffer cannot fail
	align := func(offset int) int { return (offset + 1<<pageShift - 1) >> pageShift << pageShift }
	write(macho.MagicFat, uint32(len(programs)))
	offset := align(headerSize + entrySize*len(programs))
	for _, b := range programs {
		f, err := macho.NewFile(bytes.NewReader(b))
		if err != nil {
			log.Fatal(err)
		}
		write(uint32(f.Cpu), f.SubCpu, uint32(offset), uint32(len(b)), pageShift)
		offset = align(offset + len(b))
	}
	for _, b := range programs {
		out.Write(make([]byte, align(out.Len())-out.Len()))
		out.Write(b)
	}
	if err := os.WriteFile(os.Args[1], out.Bytes(), 0o755); err != nil {
		log.Fatal(err)
	}
}
